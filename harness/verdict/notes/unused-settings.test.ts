import { expect, it } from 'vitest';
import { watchedSettings } from '../../../cluster/adapter/nodes/watched-settings.ts';
import type { SettingValues } from '../../core/system.ts';
import { settingFacts, unusedSettings } from './unused-settings.ts';

function sentencesAfter(start: (settings: SettingValues) => unknown, isPartial = false): readonly string[] {
  const [settings, reads] = [{ size: 1, sync: true }, new Set<string>()];
  start(watchedSettings(settings, reads));
  const facts = settingFacts({ namedSettings: ['size'] }, [...reads]);
  return unusedSettings({ ...facts, isPartial }).map(({ sentence }) => sentence);
}

it('names a setting that was given and never read', () => {
  expect(sentencesAfter(({ sync }) => sync)).toEqual(["the setting 'size' had no effect"]);
});

it('names no setting that is read in any way, or might have been read later', () => {
  for (const start of [({ size }: SettingValues) => size, JSON.stringify, Object.entries, structuredClone])
    expect(sentencesAfter(start)).toEqual([]);
  expect(sentencesAfter(() => {}, true)).toEqual([]);
});
