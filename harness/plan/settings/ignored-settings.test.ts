import { describe, expect, it } from 'vitest';
import type { TestConfig } from '../config/test-config.ts';
import { planConfig } from '../plan-config.ts';
import { ignoredFlagIn, ignoredSettingWarnings, refuseEndlessWarmUp } from './ignored-settings.ts';

describe('settings about faults', () => {
  const withBoth = { workload: 'register', nemesisIntervalMs: 1_000, warmUpMs: 9_000, timeLimitMs: 5_000 };

  it('cause a note in a run without faults, not an error', () => {
    const config = { ...withBoth, nemesis: ['none'] };
    expect(() => refuseEndlessWarmUp(config)).not.toThrow();
    expect(ignoredSettingWarnings(config)).toEqual([
      '--nemesis-interval has no effect: there are no faults (--nemesis none)',
      '--warm-up has no effect: there are no faults (--nemesis none)',
    ]);
  });

  it('have an effect in other runs', () => {
    expect(ignoredSettingWarnings(withBoth)).toEqual([]);
    expect(() => refuseEndlessWarmUp(withBoth)).toThrow('--warm-up: 9s leaves no time for faults');
  });
});

describe('switches for one workload or fault', () => {
  const config = { workload: 'register', rereadKeys: true, waitForResume: true };

  it('cause a note without it', () => {
    expect(ignoredSettingWarnings({ ...config, workload: 'set', nemesis: ['kill:all'] })).toEqual([
      '--reread-keys has no effect: it is for the workload register',
      '--wait-for-resume has no effect: no fault pauses a node',
    ]);
  });

  it('cause none with it, or when they are off', () => {
    for (const nemesis of [['kill', 'pause:leader'], ['all']])
      expect(ignoredSettingWarnings({ ...config, nemesis })).toEqual([]);
    expect(ignoredSettingWarnings(config)).toEqual([]);
    const off = { workload: 'set', nemesis: ['kill'], rereadKeys: false, waitForResume: false };
    expect(ignoredSettingWarnings(off)).toEqual([]);
  });
});

describe('container settings', () => {
  const config = { workload: 'register', baseImage: 'x', nodeMemoryMiB: 100 };

  it('cause a note in other environments, because one script may use them all', () => {
    expect(ignoredSettingWarnings({ ...config, environment: 'sim' })).toEqual([
      '--base-image has no effect: it is for --env docker',
      '--node-memory has no effect: it is for --env docker',
    ]);
  });

  it('have an effect in Docker', () => {
    expect(ignoredSettingWarnings({ ...config, environment: 'docker' })).toEqual([]);
  });
});

describe('settings that only some workloads, systems or environments use', () => {
  it.each<[TestConfig, string]>([
    [
      { workload: 'queue', opsPerKey: 8 },
      '--ops-per-key has no effect: the workload queue does not rotate its keys',
    ],
    [{ workload: 'append', values: 'small' }, '--values has no effect: it is for the workload register'],
    [
      { workload: 'ids', finalTimeoutMs: 1 },
      '--final-timeout has no effect: the workload ids has no final reads',
    ],
    [{ workload: 'echo', latencyMs: 5 }, '--latency has no effect: it is for Maelstrom nodes (--bin)'],
    [
      { workload: 'g-set', bin: 'x', topology: 'line' },
      '--topology has no effect: it is for the workload broadcast',
    ],
    [{ workload: 'echo', bin: 'x', groups: 2 }, '--groups has no effect: it is for the built-in register'],
    [
      { workload: 'set', running: { composeFile: 'x' } },
      '--compose-file has no effect: it is for --env compose',
    ],
  ])('cause a note elsewhere: %j', (config, note) => {
    expect(ignoredSettingWarnings(config)).toEqual([note]);
  });

  it.each<TestConfig>([
    { workload: 'txn-list-append', opsPerKey: 8, finalTimeoutMs: 1 },
    { workload: 'lin-kv', values: 'small', opsPerKey: 8 },
    { workload: './custom.mjs', values: 'small', opsPerKey: 8, finalTimeoutMs: 1 },
    { workload: 'broadcast', bin: 'x', topology: 'line', latencyMs: 5 },
    { workload: 'set', environment: 'ssh', running: { service: 'x', clientPort: 1 } },
  ])('cause none where they are used: %j', (config) => {
    expect(ignoredSettingWarnings(config)).toEqual([]);
  });
});

it.each<[Partial<TestConfig>, string[]]>([
  [{ failoverTimeoutMs: 5 }, []],
  [{ failoverTimeoutMs: 5, nemesis: ['kill'] }, ['--failover-timeout']],
  [{ failoverTimeoutMs: 0, nemesis: ['kill'] }, []],
  [{ failoverTimeoutMs: 5, without: ['failover'] }, ['--failover-timeout']],
  [{ without: ['laps', 'write-once-keys'], workload: 'set' }, ['--without write-once-keys']],
  [{ without: ['laps', 'write-once-keys'] }, []],
  [{ firstStartLoss: true, nemesis: ['kill:all'] }, ['--first-start-loss']],
  [{ firstStartLoss: true, nemesis: ['power:all'] }, []],
  [{ avoidRefusals: true, nodes: 1, nemesis: ['kill'] }, ['--avoid-refusals']],
  [{ killAtEnd: true, keep: true }, ['--kill-at-end']],
])('the result of a test with %j names %j', async (changes, flags) => {
  const { plan } = await planConfig({
    workload: 'register',
    system: 'etcd',
    environment: 'docker',
    ...changes,
  });
  expect(plan.notes?.map((note) => ignoredFlagIn(note)?.flag)).toEqual(flags);
});
