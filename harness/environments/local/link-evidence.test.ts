import { expect, test } from 'vitest';
import type { ProbeResult } from './agent-protocol.ts';
import { type Expectation, evaluateProbe, probePlan } from './link-evidence.ts';

const answered: ProbeResult = {
  from: 'n1',
  to: 'n2',
  connected: true,
  control: true,
  reset: false,
  arrivedMs: 1,
  answeredMs: 2,
  waitedMs: 2,
};
const arrived: ProbeResult = { ...answered, answeredMs: null, waitedMs: 200 };
const silent: ProbeResult = { ...arrived, arrivedMs: null };
const reset: ProbeResult = { ...silent, reset: true };

const drop = { kind: 'drop' } as const;
const delay = { kind: 'delay', delayMs: 100, jitterMs: 20 } as const;
const limit = { kind: 'limit', bytesPerSecond: 10_000 } as const;

test.each<[Expectation, ProbeResult, boolean]>([
  [drop, silent, true],
  [drop, arrived, false],
  [drop, answered, false],
  [drop, reset, false],
  [drop, { ...silent, control: false }, false],
  [drop, { ...silent, connected: false }, false],
  [{ kind: 'pass' }, arrived, true],
  [{ kind: 'pass' }, silent, false],
  [{ kind: 'pass' }, reset, false],
  [{ kind: 'pass both ways' }, answered, true],
  [{ kind: 'pass both ways' }, arrived, false],
  [{ kind: 'reset' }, reset, true],
  [{ kind: 'reset' }, { ...reset, connected: false }, true],
  [{ kind: 'reset' }, answered, false],
  [{ kind: 'reset' }, silent, false],
  [delay, { ...arrived, arrivedMs: 80 }, true],
  [delay, { ...arrived, arrivedMs: 70 }, false],
  [delay, silent, false],
  [limit, { ...arrived, arrivedMs: 150 }, true],
  [limit, { ...arrived, arrivedMs: 50 }, false],
  [limit, silent, true],
  [limit, { ...silent, control: false }, false],
  [limit, { ...silent, connected: false }, false],
])('whether %j is confirmed by %j: %j', (expected, probed, isExpected) => {
  expect(evaluateProbe(expected, probed, probePlan(expected)).isExpected).toBe(isExpected);
});

test.each<[ProbeResult, string]>([
  [silent, 'nothing arrived in 200 ms'],
  [arrived, 'arrived in 1 ms, no answer in 200 ms'],
  [answered, 'arrived in 1 ms, answered in 2 ms'],
  [reset, 'reset'],
  [{ ...silent, control: false }, 'unknown: the probe itself failed within 200 ms'],
])('the description of %j', (probed, words) => {
  expect(evaluateProbe(drop, probed, probePlan(drop)).seen).toBe(words);
});
