import { expect, it } from 'vitest';
import { watchedSettings } from '../../../../cluster/adapter/nodes/watched-settings.ts';
import type { SettingValues } from '../../../core/system.ts';
import { sorted } from '../../outcomes/outcome.fixture.ts';
import { checkSettings, settingFacts } from './settings.ts';

function gapsAfter(start: (settings: SettingValues) => unknown, isPartial = false): readonly string[] {
  const [settings, reads] = [{ size: 1, sync: true }, new Set<string>()];
  start(watchedSettings(settings, reads));
  const facts = settingFacts({ namedSettings: ['size'] }, [...reads]);
  return sorted(checkSettings({ ...facts, isPartial })).omissions.map(({ name }) => name);
}

it('names a setting that was given and never read', () => {
  expect(gapsAfter(({ sync }) => sync)).toEqual(["the setting 'size'"]);
});

it('names no setting that is read in any way, or might have been read later', () => {
  for (const start of [({ size }: SettingValues) => size, JSON.stringify, Object.entries, structuredClone])
    expect(gapsAfter(start)).toEqual([]);
  expect(gapsAfter(() => {}, true)).toEqual([]);
});
