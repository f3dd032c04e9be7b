// `--settings`: values for the settings that an adapter lists, such as a snapshot threshold.

import { UsageError } from '../core/errors.ts';
import type { SettingValue, SettingValues, System } from '../core/system.ts';
import { unknownName } from '../core/unknown-name.ts';
import { separated } from './flags/flag-values.ts';

/** Parses `name=value,name=value`; a setting that is not named has its first value. Throws UsageError. */
export function resolveSettings(
  { name: system, settings }: Pick<System, 'name' | 'settings'>,
  text: string | undefined,
): SettingValues | undefined {
  if (settings === undefined) {
    if (text === undefined) return undefined;
    throw new UsageError(
      `--settings: ${system} has none; an adapter lists them as settings: { snapshotEntries: [1000, 10] }`,
    );
  }
  const { choices } = settings;
  const given = new Map<string, SettingValue>();
  for (const entry of text === undefined ? [] : separated(text)) {
    const [, name, value] = /^([^=]+)=(.*)$/s.exec(entry) ?? [];
    if (name === undefined || value === undefined)
      throw new UsageError(`--settings: expected NAME=VALUE, found "${entry}"`);
    const listed = Object.hasOwn(choices, name) ? choices[name] : undefined;
    if (listed === undefined) throw unknownName('--settings', name, Object.keys(choices));
    if (given.has(name)) throw new UsageError(`--settings: ${name} is given twice`);
    given.set(name, parseValue(name, value, listed));
  }
  return Object.fromEntries(
    Object.entries(choices).map(([name, [first = '']]) => [name, given.get(name) ?? first]),
  );
}

/** The names in `name=value,name=value`. */
export function settingNames(text: string | undefined): readonly string[] {
  return text ? separated(text).map((entry) => entry.replace(/=.*/s, '')) : [];
}

/** A numeric setting also takes numbers that the adapter does not list. */
function parseValue(name: string, text: string, listed: readonly SettingValue[]): SettingValue {
  const match = listed.find((value) => String(value) === text);
  if (match !== undefined) return match;
  const isNumeric = listed.every((value) => typeof value === 'number');
  if (isNumeric && text !== '' && Number.isFinite(Number(text))) return Number(text);
  throw new UsageError(`--settings: ${name}=${text}; allowed: ${isNumeric ? 'a number' : listed.join(', ')}`);
}
