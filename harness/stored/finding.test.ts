import { expect, it } from 'vitest';
import { parseFinding, recordingOf } from '../plan/faults/saved-finding.ts';
import { migrateSchedule } from './finding.ts';

const finding = {
  format: 1,
  violation: 'cut the power of n1, read at n1: a lost write',
  kinds: ['lost-write'],
  failedOn: '2026-12-22',
  test: 'faultline test register --env sim --system ./store.mjs --nodes 1',
  seed: 5,
  tries: 20,
  nodes: ['n1'],
  faults: ['power'],
  lengthMs: 1887,
  calls: [{ atMs: 884, tookMs: 2, f: 'power-off', value: ['n1'] }],
};
const read = (changes: object) => parseFinding({ ...finding, ...changes }, 'x.json');

it('a finding keeps all but the members that named its version', () => {
  expect(read({ durableStart: true, writtenFor: '0.8', hasDeletes: true })).toEqual({
    ...finding,
    format: 2,
  });
});

it('a finding of format 2 may name a version too', () => {
  expect(read({ format: 2, writtenFor: '0.10' })).toEqual({ ...finding, format: 2 });
});

it.each([
  ['was recorded before the first start was durable', {}, true],
  ['had a durable start', { durableStart: true }, false],
  ['loses no data', { faults: ['kill'] }, false],
  ['tests the built-in register', { test: 'faultline test register --system register' }, false],
  ['has format 2', { format: 2 }, false],
])('whether a finding that %s may lose the files of its first start', (_, changes, expected) => {
  expect(recordingOf(read(changes)).firstStartLoss === true).toBe(expected);
});

it.each([
  ['--system redis-multi --nodes 3', '--system redis --nodes 3'],
  ['--system=redis-multi', '--system=redis'],
  ['--system ./redis-multi', '--system ./redis-multi'],
  ['--without laps,witness-key', '--without laps,write-once-keys'],
  ['--without error-sample,deletes', '--without deletes'],
  ['--without error-sample --rate 5', '--rate 5'],
  [`--background-errors '{"read true":{"calls":9,"errors":{"can'\\''t":2}}}' --rate 5`, '--rate 5'],
  ['--mutant half-is-enough', '--mutant minority-quorum'],
  ['--settings half-is-enough', '--settings half-is-enough'],
])("a finding's %s becomes %s", (before, after) => {
  const { test } = read({ test: `faultline test register ${before}`, faults: ['kill'] });
  expect(test).toBe(`faultline test register ${after}`);
});

it('a schedule loses the members that named its version, and gains no first-start loss', () => {
  const schedule = { format: 1, faults: ['power'], calls: [] };
  expect(migrateSchedule({ ...schedule, writtenFor: '0.10', hasDeletes: true })).toEqual(schedule);
});
