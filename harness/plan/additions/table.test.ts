import { describe, expect, it } from 'vitest';
import type { TestConfig } from '../config/test-config.ts';
import { recordingOf } from '../faults/saved-finding.ts';
import { planTest } from '../plan-test.ts';
import { pinAdvice } from '../released/pin-advice.ts';
import { describeAdditions } from './describe-additions.ts';
import { of07, pinned, planWith, systemWith } from './planned-calls.fixture.ts';
import { versionOfRun, withVersion } from './recorded-version.ts';

const withActions = { actions: { act: async () => {} }, always: { holds: async () => {} } };

describe('the first failover', () => {
  it.each<[Partial<TestConfig>, unpinnedMs: number, pinnedMs: number]>([
    [{ timeLimitMs: 20_000 }, 20_000, 20_000],
    [{ timeLimitMs: 15_000 }, 15_000, 15_000],
    [{ timeLimitMs: 600_000 }, 20_000, 20_000],
    [{ timeLimitMs: 10_000 }, 0, 10_000],
    [{ nemesisIntervalMs: 5_000 }, 0, 20_000],
    [{ maxOutageMs: 5_000 }, 0, 20_000],
    [{ atMost: 'failed=10%' }, 0, 20_000],
    [{ faultCalls: '[]' }, 0, 0],
    [{ workload: 'actions' }, 0, 0],
    [{ nodes: 2 }, 0, 0],
    [{ nemesis: ['kill'] }, 0, 0],
    [{ nemesis: ['partition:halves'] }, 0, 0],
    [{ nemesis: ['partition:halves', 'partition:leader'] }, 20_000, 20_000],
    [{ failoverTimeoutMs: 0 }, 0, 0],
    [{ without: ['failover'] }, 0, 0],
    [{ failoverTimeoutMs: 40_000, nemesisIntervalMs: 5_000 }, 40_000, 40_000],
    [{ failoverTimeoutMs: 40_000, workload: 'actions' }, 40_000, 40_000],
  ])('of a test with %j waits %i ms, and %i ms with the pin', (config, ...expected) => {
    const plans = [{}, pinned].map((fields) => planWith({ ...withActions, ...fields }, config));
    expect(plans.map((plan) => plan.failoverTimeoutMs)).toEqual(expected);
    expect(plans.map(({ summary }) => summary.additions?.includes('failover'))).toEqual(
      expected.map(Boolean),
    );
  });

  it('is not added for the built-in register, whatever its version', () => {
    expect(planTest({ workload: 'register' }).failoverTimeoutMs).toBe(0);
    expect(planTest({ workload: 'register', faultline: '0.8' }).failoverTimeoutMs).toBe(0);
  });
});

it.each<[string, object, Partial<TestConfig>, string | undefined, string[]]>([
  ['an adapter of 0.6', {}, {}, '0.6', ['witness-key']],
  ['an adapter with a field of 0.7', of07, {}, '0.7', ['write-once-keys']],
  ['such an adapter with a limit on latency', of07, { atMost: 'median=1s' }, '0.7', ['write-once-keys']],
  ['such an adapter with a limit on failures', of07, { atMost: 'failed=1%' }, '0.6', ['witness-key']],
  ['a pinned adapter', pinned, {}, '0.8', ['write-once-keys']],
  ['a pinned test with a threshold', pinned, { atMost: 'failed=0%' }, '0.8', ['write-once-keys']],
  ['a pinned test without them', pinned, { without: ['write-once-keys'] }, '0.8', []],
  ['a test with the setting', {}, { faultline: '0.8' }, '0.8', ['write-once-keys']],
  ['a setting with a patch number', {}, { faultline: '0.8.0' }, '0.8', ['write-once-keys']],
  ['an older one with a patch number', pinned, { faultline: '0.6.2' }, '0.6', ['witness-key']],
  ['a bundled system', {}, { system: 'etcd' }, '0.7', ['write-once-keys']],
  ['the built-in register', {}, { system: 'register' }, undefined, []],
])('decides the version and the keys of %s', (_, fields, config, version, keys) => {
  const { writtenFor, additions = [] } = planWith(fields, config).summary;
  expect([writtenFor, additions.filter((name) => name.includes('key'))]).toEqual([version, keys]);
});

describe('--without', () => {
  it('is reported only for the rows that the test would have had', () => {
    const { summary } = planWith(pinned, { nodes: 2, without: ['laps', 'failover'] });
    expect(describeAdditions(summary).filter((line) => /laps|failover/.test(line))).toEqual([
      'Turned off by --without: laps, error-sample',
    ]);
  });

  it.each([
    ['lap', /did you mean 'laps'/],
    ['recovery-wait', /cannot be turned off; limit it with --recovery-timeout/],
  ])('refuses %s', (name, message) => {
    expect(() => planWith(pinned, { without: [name] })).toThrow(message);
  });
});

describe('the advice to pin', () => {
  it('names what this test lacks', () => {
    expect(planWith({}, { atMost: 'failed=1%' }).missedWithoutPin).toEqual([
      'failover',
      'quiet-waits',
      'write-once-keys',
      'error-sample',
    ]);
    expect(planWith(of07).missedWithoutPin).toEqual(['quiet-waits', 'error-sample']);
    expect(planWith(pinned).missedWithoutPin).toBeUndefined();
  });

  it('is one line for each system that would gain something', () => {
    expect(
      pinAdvice([
        { system: 'mine', hasAdapter: true, missed: ['failover'] },
        { system: 'mine', hasAdapter: true, missed: ['write-once-keys'] },
        { system: 'etcd', hasAdapter: false, missed: ['failover', 'quiet-waits'] },
        { system: 'redis', hasAdapter: false, missed: ['error-sample'] },
      ]),
    ).toEqual([
      "mine is not pinned to a version; faultline: '0.10' in its adapter would add the first failover, write-once keys and a strict check of its fields",
      'etcd is not pinned to a version; --faultline 0.10 would add the first failover and slower clients in long outages',
    ]);
  });
});

describe('a saved test', () => {
  const config: TestConfig = { workload: 'register', system: './mine.mjs' };

  it.each([
    ['0.7.0', { recoveryTimeoutMs: 1 }, {}, '0.7'],
    ['0.6.0', {}, {}, undefined],
    ['0.6.0, after a pin', {}, pinned, '0.6'],
    ['an adapter that is unchanged', planWith({}).summary, {}, undefined],
    ['an adapter that has been pinned since', planWith({}).summary, pinned, '0.6'],
    ['an adapter that has lost its pin', planWith(pinned).summary, {}, '0.8'],
  ])('of %s is repeated with its own additions', (_, plan, fields, version) => {
    expect(withVersion(config, versionOfRun(plan), systemWith(fields)).faultline).toBe(version);
  });

  it.each([
    [{ failedOn: '2027-01-05' }, {}, '0.7'],
    [{ failedOn: '2026-12-01' }, {}, undefined],
    [{ failedOn: '2027-01-05', writtenFor: '0.6' }, {}, undefined],
    [{ failedOn: '2027-01-05', writtenFor: '0.6' }, pinned, '0.6'],
    [{ failedOn: '2027-01-05', writtenFor: '0.8' }, pinned, undefined],
  ])('in the finding %j has its own additions with the adapter %j', (finding, fields, version) => {
    const recording = recordingOf({ kinds: ['lost-write'], ...finding } as Parameters<typeof recordingOf>[0]);
    expect(withVersion(config, recording.writtenFor, systemWith(fields)).faultline).toBe(version);
  });
});
