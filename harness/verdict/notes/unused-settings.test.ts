import { expect, it } from 'vitest';
import { watchedSettings } from '../../../cluster/adapter/nodes/watched-settings.ts';
import type { SettingValues } from '../../core/system.ts';
import { settingFacts, unusedSettings } from './unused-settings.ts';

function sentencesAfter(start: (settings: SettingValues) => unknown, isPartial = false): readonly string[] {
  const [settings, reads] = [{ size: 1, sync: true }, new Set<string>()];
  start(watchedSettings(settings, reads, false));
  const facts = settingFacts({ settings, namedSettings: ['size'] }, [...reads]);
  return unusedSettings({ ...facts, isPartial }).map(({ sentence }) => sentence);
}

it('names both sides of a misspelled setting', () => {
  expect(sentencesAfter(({ sise }) => sise)).toEqual([
    "the setting 'size' had no effect",
    "the setting 'sise' was undefined",
  ]);
});

it('names no setting that is read in any way, or might have been read later', () => {
  for (const start of [({ size }: SettingValues) => size, JSON.stringify, Object.entries, structuredClone])
    expect(sentencesAfter(start)).toEqual([]);
  expect(sentencesAfter(() => {}, true)).toEqual([]);
});
