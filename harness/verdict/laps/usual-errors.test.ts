import { expect, it } from 'vitest';
import { type CountedCall, tallyOf } from '../../facts/tally.ts';
import { errorKind } from './call-errors.ts';
import { isConflictKind } from './error-kinds.ts';
import { warmUpOf } from './lap-series.ts';
import { usualErrorsOf } from './usual-errors.ts';

/** The last `errors` of these calls fail. */
function callsOf(errors: number, calls: number, error: string, isInLap = true): readonly CountedCall[] {
  const service = { node: 'a', call: 'cas', client: 0, isInLap };
  return Array.from({ length: calls }, (_, i) => ({
    ...service,
    error: i < calls - errors ? undefined : error,
  }));
}

/** After the second lap. */
function isUsual(warmUp: readonly CountedCall[], lap: readonly CountedCall[]): boolean {
  return (
    usualErrorsOf({ ...warmUpOf(warmUp), lead: [], laps: [[], tallyOf(lap)], sampledLaps: 0 }).length > 0
  );
}

it.each([
  ['busy', 4, 15, 141, 512, true],
  ['busy', 0, 15, 2, 16, false],
  ['conflict', 0, 15, 2, 16, false],
  ['conflict', 1, 15, 2, 16, true],
  ['conflict', 0, 500, 2, 16, false],
  ['conflict', 2, 4, 15, 16, false],
  ['conflict', 12, 15, 13, 16, true],
])('whether "%s" in %d of %d calls is usual in %d of %d', (error, before, of, errors, calls, expected) => {
  expect(isUsual(callsOf(before, of, error), callsOf(errors, calls, error))).toBe(expected);
});

it("compares conflicts with the warm-up's lap, and not with its other calls", () => {
  const warmUp = [...callsOf(2, 500, 'conflict', false), ...callsOf(10, 30, 'conflict')];
  expect(isUsual(warmUp, callsOf(12, 30, 'conflict'))).toBe(true);
});

it.each([
  ['a key has changed', true],
  ['the balance changed concurrently', true],
  ['could not serialize access', true],
  ['HTTP 409', true],
  ['nats: wrong last sequence: 7', true],
  ['too many concurrent requests', false],
  ['HTTP 500: deadlock', false],
  ['the pool is empty', false],
])('whether "%s" is a conflict', (message, expected) => {
  expect(isConflictKind(errorKind({ error: { code: 'refused', message } }))).toBe(expected);
});
