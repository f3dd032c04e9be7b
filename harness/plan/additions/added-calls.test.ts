import { describe, expect, it } from 'vitest';
import { addedField } from '../../../checkers/history/added-calls.ts';
import type { Op } from '../../../checkers/history/operation.ts';
import { runAvailability } from '../../../reports/model/operations/availability.ts';
import { runFacts } from '../../../reports/model/operations/run-facts.ts';
import type { TestRun } from '../../run-directory/finished-run.ts';
import { costsOf } from '../../verdict/checks/costs.ts';
import { type Habits, historyUnder, planWith } from './planned-calls.fixture.ts';

const markOf = ({ ext }: Op) => ext?.[addedField] as string | undefined;

it.each([
  [[], ['failover', 'final', 'lap', 'write-once']],
  [['laps'], ['failover', 'final', 'write-once']],
  [
    ['failover', 'write-once-keys'],
    ['final', 'lap'],
  ],
])('a test without %j has the marks %j', (without, marks) => {
  const { ops } = historyUnder(planWith({}, { without }));
  expect(new Set(ops.flatMap((op) => markOf(op) ?? []))).toEqual(new Set(marks));
});

describe('the thresholds of a test', () => {
  // The failover begins after the warm-up, at 5 s. If no write succeeds, it heals at 8 s. The test's own partition comes 10 s later.
  const test = {
    warmUpMs: 5_000,
    failoverTimeoutMs: 3_000,
    timeLimitMs: 24_000,
    skipCalls: ['cas'],
    atMost: 'failed=0%',
  };
  function measure(habits: Habits) {
    const plan = planWith({}, test);
    const { history } = historyUnder(plan, habits);
    const run = { history, plan: plan.summary, result: {} } as TestRun;
    return { ...costsOf({}, history, plan.summary), ...runAvailability(run, runFacts(history)) };
  }
  const downUntil = (end: number): Habits => ({ refuses: (_, at) => at > 5 && at < end });

  it('leave out the first failover, and the recovery from it', () => {
    const { validity, answered, longestRecoveryMs } = measure(downUntil(11));
    expect([validity, answered]).toEqual(['valid', 1]);
    expect(longestRecoveryMs).toBeLessThan(1_000);
  });

  it.each<[string, Habits]>([
    ['an outage that lasts over five seconds after the heal', downUntil(15)],
    [
      'a relapse while another client is never served',
      { refuses: ({ process }, at) => at > 5 && at < 12 && (process === 0 || at > 11) },
    ],
    ['a relapse after the store has served again', { refuses: (_, at) => at > 11 && at < 12 }],
  ])('count %s', (_, habits) => {
    const { validity, answered } = measure(habits);
    expect(validity).toBe('invalid');
    expect(answered).toBeLessThan(1);
  });

  it('count a slow recovery from the first failover', () => {
    expect(measure(downUntil(15)).longestRecoveryMs).toBeGreaterThan(6_500);
  });

  it('count the keys that a store refuses beside the added ones, and name the setting', () => {
    const keys = new Set<unknown>();
    const refuses = ({ f, key }: Op) => f === 'write' && !(keys.size < 10 ? keys.add(key) : keys).has(key);
    expect(measure({ refuses }).summary).toMatch(/^threshold exceeded: .*use --without write-once-keys$/);
  });
});
