import { expect, test } from 'vitest';
import type { Arrival } from '../helper/protocol.ts';
import {
  combineFamilies,
  type Expectation,
  evaluateProbe,
  linkProbePlan,
  type ProbeResult,
} from './link-evidence.ts';

const silent: ProbeResult = { family: 'v4', control: true, waitedMs: 200, arrivals: [] };
const arrived: ProbeResult = { ...silent, waitedMs: 2, arrivals: [[0, 1, 30]] };
const answered: ProbeResult = { ...arrived, connection: { outcome: 'answered', ms: 2 } };
const unanswered: ProbeResult = { ...arrived, connection: { outcome: 'silent', ms: 300 } };
const reset: ProbeResult = { ...silent, connection: { outcome: 'reset', ms: 1, code: 'ECONNRESET' } };
const refused: ProbeResult = { ...silent, connection: { outcome: 'refused', ms: 1, code: 'ECONNREFUSED' } };
const these = (count: number, ms = 1, bytes = 30): ProbeResult => ({
  ...silent,
  arrivals: Array.from({ length: count }, (_, i): Arrival => [i, ms, bytes]),
});
const twice = (count: number, again: number): ProbeResult => ({
  ...silent,
  arrivals: [...these(count).arrivals, ...these(again).arrivals],
});
const early = (count: number, of: number): ProbeResult => ({
  ...silent,
  arrivals: [...these(count, 1).arrivals, ...these(of - count, 50).arrivals],
});

const drop = { kind: 'drop' } as const;
const delay = { kind: 'delay', delayMs: 100, jitterMs: 20 } as const;
const limit = { kind: 'limit', bytesPerSecond: 100_000 } as const;
const loss = { kind: 'loss', share: 0.3 } as const;

test.each<[Expectation, ProbeResult, boolean]>([
  [drop, silent, true],
  [drop, arrived, false],
  [drop, { ...silent, control: false }, false],
  [drop, { ...silent, sendError: 'send ENETUNREACH' }, false],
  [{ kind: 'pass' }, unanswered, true],
  [{ kind: 'pass' }, silent, false],
  [{ kind: 'pass' }, { ...arrived, connection: reset.connection }, false],
  [{ kind: 'pass both ways' }, answered, true],
  [{ kind: 'pass both ways' }, unanswered, false],
  [{ kind: 'pass both ways' }, { ...answered, arrivals: [] }, false],
  [{ kind: 'reset' }, reset, true],
  [{ kind: 'reset' }, refused, false],
  [{ kind: 'reset' }, answered, false],
  [delay, these(5, 80), true],
  [delay, these(5, 70), false],
  [delay, silent, false],
  [limit, these(20, 150, 1_000), true],
  [limit, these(20, 50, 1_000), false],
  [limit, these(2, 4_000, 1_000), false],
  [loss, these(210), true],
  [loss, these(300), false],
  [loss, these(100), false],
  [{ kind: 'duplicate', share: 0.5 }, twice(300, 150), true],
  [{ kind: 'duplicate', share: 0.5 }, twice(300, 0), false],
  [{ kind: 'reorder', share: 0.25, delayMs: 50 }, early(75, 300), true],
  [{ kind: 'reorder', share: 0.25, delayMs: 50 }, early(300, 300), false],
  [{ kind: 'reorder', share: 0.25, delayMs: 50 }, early(0, 300), false],
])('whether %j is confirmed by %j: %j', (expected, seen, isExpected) => {
  expect(evaluateProbe(expected, seen, linkProbePlan(expected)).isExpected).toBe(isExpected);
});

test('a rare loss is probed with more packets, and not confirmed if none was lost', () => {
  const rare = { kind: 'loss', share: 0.001 } as const;
  const plan = linkProbePlan(rare);
  expect(plan.tokens).toBe(2_000);
  expect(evaluateProbe(rare, these(2_000), plan)).toEqual({
    isExpected: false,
    seen: '0 of 2000 packets lost',
  });
  expect(evaluateProbe(rare, these(1_998), plan).isExpected).toBe(true);
});

test.each<[Expectation, ProbeResult, string]>([
  [drop, silent, 'nothing arrived in 200 ms'],
  [drop, arrived, 'arrived in 1 ms'],
  [{ kind: 'pass' }, answered, 'arrived in 1 ms, answered in 2 ms'],
  [{ kind: 'pass' }, unanswered, 'arrived in 1 ms, no answer in 300 ms'],
  [{ kind: 'reset' }, reset, 'reset'],
  [{ kind: 'reset' }, refused, 'no connection: ECONNREFUSED'],
  [limit, these(20, 150, 1_000), '20000 bytes arrived in 150 ms'],
  [loss, these(210), '90 of 300 packets lost'],
  [drop, { ...silent, control: false }, 'unknown: the probe itself failed within 200 ms'],
])('for %j, %j is described as: %s', (expected, seen, words) => {
  expect(evaluateProbe(expected, seen, linkProbePlan(expected)).seen).toBe(words);
});

test('a cut of one address family is not confirmed', () => {
  const cut = { family: 'v4', isExpected: true, seen: 'nothing arrived in 200 ms' } as const;
  const whole = { family: 'v6', isExpected: false, seen: 'arrived in 1 ms' } as const;
  expect(combineFamilies([cut, whole])).toEqual({
    isExpected: false,
    seen: 'nothing arrived in 200 ms (v6: arrived in 1 ms)',
  });
  expect(combineFamilies([cut])).toEqual({ isExpected: true, seen: 'nothing arrived in 200 ms' });
  expect(combineFamilies([]).isExpected).toBe(false);
});
