// The calls of a version never change. If this fails, put the change into the table under a new version, and leave the files alone.

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { addedField } from '../../../checkers/history/added-calls.ts';
import type { Op } from '../../../checkers/history/operation.ts';
import { runAvailability } from '../../../reports/model/operations/availability.ts';
import { runFacts } from '../../../reports/model/operations/run-facts.ts';
import { pinnedVersions } from '../../core/pinned-versions.ts';
import { invocations, lines } from '../../generator/simulate.ts';
import type { TestRun } from '../../run-directory/finished-run.ts';
import { costsOf } from '../../verdict/checks/costs.ts';
import type { TestConfig } from '../config/test-config.ts';
import { type Habits, historyUnder, of07, pinned, planWith } from './planned-calls.fixture.ts';
import { testVersions } from './table.ts';

const markOf = ({ ext }: Op) => ext?.[addedField] as string | undefined;

function callsOf(fields: object, config: Partial<TestConfig> = {}): string {
  const plan = planWith(fields, { ...config, timeLimitMs: 14_400, warmUpMs: 3_000, rate: 10 });
  const calls = invocations(historyUnder(plan).ops).map(
    (op) => `${lines([op]).join()} ${markOf(op) ?? 'own'}`,
  );
  return `${[plan.summary.additions?.join(' '), ...calls].join('\n')}\n`;
}

const savedCalls = (name: string) => readFileSync(`${import.meta.dirname}/testdata/${name}.txt`, 'utf8');

it.each(testVersions)('a test that was written for %s makes the calls that it always has', (version) => {
  // Without `delete`, the pin 0.10 adds nothing.
  expect(callsOf({}, { faultline: version })).toBe(
    savedCalls(`calls-${version === '0.10' ? '0.8' : version}`),
  );
});

it.each(pinnedVersions)(
  'a test with deletes that is pinned to %s makes the calls that it always has',
  (pin) => {
    expect(callsOf({ faultline: pin, delete: () => {} })).toBe(savedCalls(`deletes-${pin}`));
  },
);

it.each([
  [[], ['failover', 'final', 'lap', 'write-once']],
  [['laps'], ['failover', 'final', 'write-once']],
  [
    ['failover', 'write-once-keys'],
    ['final', 'lap'],
  ],
])('a test without %j has the marks %j', (without, marks) => {
  const { ops } = historyUnder(planWith(pinned, { without }));
  expect(new Set(ops.flatMap((op) => markOf(op) ?? []))).toEqual(new Set(marks));
});

describe('the thresholds of a pinned test', () => {
  // The failover begins after the warm-up, at 5 s. If no write succeeds, it heals at 8 s. The test's own partition comes 10 s later.
  const test = {
    warmUpMs: 5_000,
    failoverTimeoutMs: 3_000,
    timeLimitMs: 24_000,
    skipCalls: ['cas'],
    atMost: 'failed=0%',
  };
  function measure(habits: Habits, fields: object = pinned) {
    const plan = planWith(fields, test);
    const { history } = historyUnder(plan, habits);
    const run = { history, plan: plan.summary, result: {} } as TestRun;
    return { ...costsOf({}, history, plan.summary), ...runAvailability(run, runFacts(history)) };
  }
  const downUntil = (end: number): Habits => ({ refuses: (_, at) => at > 5 && at < end });

  it('leave out the first failover, and the recovery from it', () => {
    const { validity, answered, longestRecoveryMs } = measure(downUntil(11));
    expect([validity, answered]).toEqual(['valid', 1]);
    expect(longestRecoveryMs).toBeLessThan(1_000);
    const unpinned = measure(downUntil(11), of07);
    expect(unpinned.validity).toBe('invalid');
    expect(unpinned.longestRecoveryMs).toBeGreaterThan(2_500);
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

describe('the witness key of a test for 0.6', () => {
  function lastRead(config: Partial<TestConfig>, habits: Habits) {
    const plan = planWith(
      {},
      { nodes: 1, concurrency: 10, nemesis: ['none'], timeLimitMs: 45_000, ...config },
    );
    return historyUnder(plan, habits).ops.findLast(({ f, key }) => f === 'read' && key === 'k0')?.value;
  }

  it.each([2, 3, 5, 10, 50])(
    'outlives the laps at a rate of %d in a cache that was sized for 0.6.0',
    (rate) => {
      expect(lastRead({ rate }, { forgets: (writtenAt, at) => at > writtenAt + 60 })).toBeTypeOf('number');
    },
  );

  it.each([2, 5, 50])('still shows a loss at a rate of %d', (rate) => {
    expect(lastRead({ rate }, { forgets: (writtenAt, at) => writtenAt < 40 && at >= 40 })).toBeNull();
  });
});
