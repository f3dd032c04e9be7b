import { expect, it } from 'vitest';
import { resolveSettings } from './system-settings.ts';

const choices = { entries: [1000, 10], sync: [true, false], engine: ['bolt', 'memory'] };
const system = { name: 'mine', settings: { choices, choose() {} } };

it('gives each setting its first value unless --settings names another', () => {
  expect(resolveSettings(system, undefined)).toEqual({ entries: 1000, sync: true, engine: 'bolt' });
  expect(resolveSettings(system, 'sync=false, entries=25')).toEqual({
    entries: 25,
    sync: false,
    engine: 'bolt',
  });
});

it.each([
  ['entries', 'expected NAME=VALUE'],
  ['entry=1', "unknown 'entry'"],
  ['entries=many', 'allowed: a number'],
  ['engine=rocks', 'allowed: bolt, memory'],
  ['sync=true,sync=false', 'sync is given twice'],
])('refuses --settings %s', (text, message) => {
  expect(() => resolveSettings(system, text)).toThrow(message);
});

it('refuses --settings for a system without any', () => {
  expect(() => resolveSettings({ name: 'plain' }, 'a=1')).toThrow('--settings: plain has none');
});
