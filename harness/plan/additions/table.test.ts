import { describe, expect, it } from 'vitest';
import type { TestConfig } from '../config/test-config.ts';
import { planTest } from '../plan-test.ts';
import { describeAdditions } from './describe-additions.ts';
import { planWith } from './planned-calls.fixture.ts';

const withActions = { actions: { act: async () => {} }, always: { holds: async () => {} } };

describe('the first failover', () => {
  it.each<[Partial<TestConfig>, waitMs: number]>([
    [{ timeLimitMs: 10_000 }, 65_000],
    [{ timeLimitMs: 600_000 }, 65_000],
    [{ recoveryTimeoutMs: 10_000 }, 15_000],
    [{ nemesisIntervalMs: 5_000 }, 65_000],
    [{ maxOutageMs: 5_000 }, 65_000],
    [{ atMost: 'failed=10%' }, 65_000],
    [{ faultCalls: '[]' }, 0],
    [{ workload: 'actions' }, 0],
    [{ nodes: 2 }, 0],
    [{ nemesis: ['kill'] }, 0],
    [{ nemesis: ['partition:halves'] }, 0],
    [{ nemesis: ['partition:halves', 'partition:leader'] }, 65_000],
    [{ failoverTimeoutMs: 0 }, 0],
    [{ without: ['failover'] }, 0],
    [{ failoverTimeoutMs: 40_000, nemesisIntervalMs: 5_000 }, 40_000],
    [{ failoverTimeoutMs: 40_000, workload: 'actions' }, 40_000],
  ])('of a test with %j waits %i ms', (config, waitMs) => {
    const plan = planWith(withActions, config);
    expect(plan.failoverTimeoutMs).toBe(waitMs);
    expect(plan.summary.additions.includes('failover')).toBe(waitMs > 0);
  });
});

it.each<[Partial<TestConfig>, boolean]>([
  [{}, true],
  [{ nemesis: ['pause'] }, true],
  [{ nemesis: ['kill'] }, false],
  [{ nemesis: ['storm', 'kill'] }, true],
  [{ nodes: 2 }, false],
  [{ opTimeoutMs: 1_000 }, false],
  [{ workload: 'actions' }, false],
])('a test with %j has early timeouts: %s', (config, isAdded) => {
  expect(planWith(withActions, config).summary.additions.includes('early-timeouts')).toBe(isAdded);
});

describe('the whole test', () => {
  const test = { workload: 'register', nemesis: ['partition'], timeLimitMs: 10_000 };
  const ofEveryStore = ['laps', 'failover', 'write-once-keys', 'recovery-wait', 'replica-wait'];
  const deletes = ['deletes', 'mixed-deletes'];

  it.each<[Partial<TestConfig>, string[]]>([
    [{ environment: 'sim' }, [...ofEveryStore, ...deletes]],
    [{ environment: 'local' }, [...ofEveryStore, ...deletes]],
    [{ environment: 'docker' }, [...ofEveryStore, ...deletes]],
    [{ environment: 'sim', failFast: true }, ['last-look', 'raft-stop']],
    [{ system: 'register-lease', environment: 'sim' }, [...ofEveryStore, ...deletes]],
    [{ system: 'register-stale', environment: 'sim' }, [...ofEveryStore, ...deletes]],
    [{ system: 'primary-backup', environment: 'sim' }, [...ofEveryStore, ...deletes]],
    [{ system: 'register-sharded', environment: 'sim' }, ofEveryStore],
    [{ system: 'etcd', environment: 'docker' }, [...ofEveryStore, ...deletes]],
    [{ workload: 'lin-kv', bin: 'cat', environment: 'sim' }, [...ofEveryStore, 'quiet-waits']],
  ])('is given to %j', (config, names) => {
    expect(planTest({ ...test, ...config }).summary.additions).toEqual(expect.arrayContaining(names));
  });

  it('has no deletes for a sharded register, which has no request for them', () => {
    expect(planTest({ ...test, environment: 'sim', groups: 4 }).summary.additions).not.toContain('deletes');
  });

  it.each(['0.6', '0.8', '0.10.3'])('does not depend on the required version %s', (faultline) => {
    const { additions } = planWith({}).summary;
    expect(planWith({}, { faultline }).summary.additions).toEqual(additions);
    expect(planWith({ faultline }).summary.additions).toEqual(additions);
  });

  it('is refused if it needs a newer version', () => {
    expect(() => planWith({}, { faultline: '99.0' })).toThrow(/--faultline: the test needs Faultline 99.0/);
  });
});

describe('--without', () => {
  it('is reported only for the rows that the test would have had', () => {
    const { summary } = planWith({}, { nodes: 2, without: ['laps', 'failover'] });
    expect(describeAdditions(summary).filter((line) => /laps|failover/.test(line))).toEqual([
      'Turned off by --without: laps',
    ]);
  });

  it.each([
    ['lap', /did you mean 'laps'/],
    ['recovery-wait', /cannot be turned off; limit it with --recovery-timeout/],
  ])('refuses %s', (name, message) => {
    expect(() => planWith({}, { without: [name] })).toThrow(message);
  });
});
