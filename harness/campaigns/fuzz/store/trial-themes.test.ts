import { describe, expect, it } from 'vitest';
import { withDefaults } from '../../../plan/config/test-config.ts';
import { flagsFromFuzzOptions, fuzzOptionsFromFlags, testSettingsOf } from '../fuzz-options.ts';
import { drawTest } from './draw-test.ts';
import { firstTest } from './opening/opening-tests.ts';
import type { StoreSearch, TrialConfig } from './search-space.ts';
import { pointlessWithoutDisk } from './searched-faults.ts';

const search: StoreSearch = {
  fixed: { environment: 'sim' },
  workloads: [{ name: 'register' }],
  faults: ['partition', 'reset', 'delay', 'kill', 'pause', 'clock'],
  timing: { startMs: 1_000, latencyMs: 5, failoverMs: 2_000, recoveryMs: 500 },
};

function trials(changes: Partial<StoreSearch> = {}, count = 22): readonly TrialConfig[] {
  const changed = { ...search, ...changes };
  return Array.from({ length: count }, (_, i) => drawTest(changed, i + 1));
}

const outageLimits = (changes: Partial<StoreSearch>) =>
  trials(changes).flatMap(({ maxOutageMs }) => maxOutageMs ?? []);

describe('trials with a theme', () => {
  it('come right after the first trial', () => {
    const [, outages, , retries] = trials({ backends: ['db'] }, 4);
    expect(outages).toMatchObject({ nemesis: ['kill', 'pause', 'partition', 'reset'], maxOutageMs: 45_000 });
    const [, , storms] = trials({ storm: { syncsLater: false } }, 3);
    expect(storms).toMatchObject({
      nemesis: ['storm', 'partition', 'reset', 'delay', 'kill', 'pause', 'clock'],
      nemesisIntervalMs: 2_000,
    });
    expect(retries).toMatchObject({ nemesis: ['reset'] });
  });

  it('take the leader away from a cluster with a damaged node', () => {
    const damage = (changes: Partial<StoreSearch>) => trials(changes, 5).at(-1)?.nemesis;
    expect(damage({ faults: ['corrupt', 'pause'] })).toEqual(['corrupt', 'pause:leader']);
    expect(damage({ faults: ['corrupt'], undrawnFaults: ['kill'] })).toEqual(['corrupt', 'kill:leader']);
    expect(damage({ faults: ['power', 'pause'], syncsLater: true })).toEqual(['power', 'pause:leader']);
    expect(damage({ faults: ['power', 'pause'] })).toHaveLength(1);
    expect(damage({ faults: ['corrupt', 'pause'], nodes: 1 })).toHaveLength(1);
  });

  it('leave a client that backs off time to return', () => {
    for (const { maxOutageMs = 0, recoveryTimeoutMs, finalTimeoutMs, overtimeMs } of trials().map(
      withDefaults,
    ))
      expect(Math.min(recoveryTimeoutMs, finalTimeoutMs, overtimeMs)).toBeGreaterThan(2 * maxOutageMs);
  });

  it('keep services running through some outages', () => {
    const drawn = trials({ backends: ['db'], targeted: { kill: ['kill', 'kill:app', 'kill:db'] } }, 11);
    expect(drawn.flatMap(({ maxOutageMs, nemesis }) => (maxOutageMs ? nemesis?.[0] : []))).toEqual([
      'kill:db',
      'kill',
    ]);
  });

  it('have long outages only within the limit, and in real time only on request', () => {
    expect(outageLimits({})).toEqual([45_000, 10_000, 45_000, 150_000]);
    expect(outageLimits({ maxOutageMs: 600_000 })).toContain(600_000);
    expect(outageLimits({ maxOutageMs: 0 })).toEqual([]);
    expect(outageLimits({ faults: ['clock'] })).toEqual([]);
    const fixed = { environment: 'local' };
    expect(outageLimits({ fixed })).toEqual([]);
    expect(outageLimits({ fixed, maxOutageMs: 20_000 })).toEqual([20_000, 10_000, 20_000, 20_000]);
  });
});

describe('the timing flags of a campaign', () => {
  it.each([
    [
      { 'nemesis-interval': '20s' },
      { nemesisIntervalMs: 20_000, shortestWaitMs: undefined, maxOutageMs: undefined },
    ],
    [{ 'nemesis-interval': '2s..5s' }, { nemesisIntervalMs: 5_000, shortestWaitMs: 2_000 }],
    [
      { 'warm-up': '40s', rate: 7 },
      { warmUpMs: 40_000, rate: 7 },
    ],
    [{ 'time-limit': '200ms' }, { timeLimitMs: 200 }],
  ])('%o hold in every trial, and leave time for faults', (flags, expected) => {
    const options = fuzzOptionsFromFlags(flags);
    expect(flagsFromFuzzOptions(options)).toEqual(flags);
    const fixed = testSettingsOf(options);
    for (const trial of trials({ fixed })) expect(trial).toEqual({ ...trial, ...expected });
    for (const { timeLimitMs, warmUpMs = 0 } of [
      ...trials({ fixed }),
      firstTest({ ...search, fixed, campaignSeed: 1, nodeNames: ['n1', 'n2', 'n3'], roles: [] }).config,
    ])
      expect(timeLimitMs).toBeGreaterThan(warmUpMs);
  });
});

it('a store without files gets no disk faults, unless a setting may give it some', () => {
  const faults = ['power', 'slow-disk', 'disk-full', 'disk-error', 'kill'];
  expect(pointlessWithoutDisk({ ...search, faults })).toEqual(['slow-disk', 'disk-full', 'disk-error']);
  expect(pointlessWithoutDisk({ ...search, faults, settings: { log: ['off', 'on'] } })).toEqual([]);
});

it('some trials of transactions replace each key after a few writes, and others keep them', () => {
  const limits = (name: string) =>
    new Set(trials({ workloads: [{ name }] }).map(({ opsPerKey }) => opsPerKey));
  expect(limits('append')).toEqual(new Set([3, undefined]));
  expect(limits('bank')).toEqual(new Set([undefined]));
});
