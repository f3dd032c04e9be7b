import { describe, expect, it } from 'vitest';
import { planTest } from '../../../../plan/plan-test.ts';
import type { TrialConfig } from '../search-space.ts';
import type { OpeningSearch } from './aims.ts';
import { firstTest, isOpeningSeed, laterTests, withParts } from './opening-tests.ts';

const cluster: OpeningSearch = {
  campaignSeed: 1,
  fixed: { environment: 'sim' },
  workloads: [{ name: 'register' }, { name: 'set' }],
  faults: ['partition', 'reset', 'catch-up', 'pause', 'kill', 'power', 'clock'],
  settings: { sync: ['lazy', 'always'], snapshotEntries: ['1000', '10'] },
  timing: { startMs: 1_000, latencyMs: 5, failoverMs: 2_000, recoveryMs: 500 },
  callsPerSecond: 2_000,
  storm: { syncsLater: false },
  nodeNames: ['n1', 'n2', 'n3'],
  roles: [],
};

const services: Partial<OpeningSearch> = {
  faults: ['reset', 'kill', 'power'],
  settings: {},
  timing: { startMs: 1_000, latencyMs: 5, recoveryMs: 500 },
  nodeNames: ['app', 'db', 'cache'],
  roles: [
    { name: 'app', nodes: ['app'], clientNodes: ['app'] },
    { name: 'db', nodes: ['db'], clientNodes: [] },
    { name: 'cache', nodes: ['cache'], clientNodes: [], syncsLater: true },
  ],
  backends: ['db', 'cache'],
  targeted: {
    reset: ['reset'],
    kill: ['kill', 'kill:app', 'kill:db', 'kill:cache'],
    power: ['power', 'power:app', 'power:db', 'power:cache'],
  },
};

/** Storms do not strike with a fault that has a target. */
const withoutCuts = { targeted: { partition: ['partition:leader'] } };

const first = (changes: Partial<OpeningSearch> = {}) => firstTest({ ...cluster, ...changes });
const later = (changes: Partial<OpeningSearch> = {}, shard = { index: 1, count: 1 }) =>
  laterTests({ ...cluster, ...changes }, shard);
const part = (name: string, changes: Partial<OpeningSearch> = {}) =>
  later(changes).find(({ parts }) => parts.includes(name))?.config;
const names = (changes: Partial<OpeningSearch> = {}) => later(changes).map(({ parts }) => parts.join(' + '));

function callsOf(config: TrialConfig | undefined): readonly string[] {
  const calls = JSON.parse(config?.faultCalls ?? '[]') as [number, string, unknown?][];
  return calls.map(([, f, value]) =>
    value === undefined || f === 'await-write'
      ? f
      : `${f} ${typeof value === 'string' ? value : Object.values(Object(value)).join(':')}`,
  );
}

const injectionsOf = (config: TrialConfig | undefined) =>
  callsOf(config).filter((call) => call.includes(' '));

describe('the first trial', () => {
  it('cuts the power of all nodes with the default settings, and then has three failovers', () => {
    const { config, parts } = first();
    const failover = ['start-partition leader', 'await-write', 'stop-partition', 'await-write'];
    expect(parts).toEqual(['power loss']);
    expect(config).toMatchObject({ workload: 'set', settings: 'sync=lazy,snapshotEntries=1000', seed: 0 });
    expect(callsOf(config)).toEqual([
      'power-off all',
      'power-on',
      'await-write',
      'power-off primaries',
      'await-write',
      'power-on',
      'await-write',
      ...failover,
      ...failover,
    ]);
  });

  it('waits only briefly for the later failovers, unless the store owes them', () => {
    expect(first().config.faultCalls).toContain('"await-write",5000');
    expect(first({ declaresMajority: true }).config.faultCalls).not.toContain('"await-write",');
  });

  it.each<[string, Partial<OpeningSearch>, readonly string[]]>([
    [
      'kills where it cannot cut the power',
      { faults: ['kill', 'pause'] },
      ['kill all', ...Array(3).fill('pause primaries')],
    ],
    [
      'takes a fixed primary away only once',
      { hasFixedPrimary: true },
      ['power-off all', 'power-off primaries'],
    ],
    [
      'leaves a majority of nodes that sync later their data',
      { syncsLater: true, targeted: { power: ['power'] } },
      ['kill all', 'power-off one'],
    ],
    ['keeps to the named targets', { faults: ['kill'], targeted: { kill: ['kill:n2'] } }, ['kill n2']],
    ['uses no fault that the campaign lacks', { faults: ['clock'] }, []],
    ['hits the roles that hold data', services, ['power-off db', 'power-off db:one']],
  ])('%s', (_, changes, calls) => {
    expect(injectionsOf(first(changes).config)).toEqual(calls);
  });

  it('ends at its first violation, as other trials do', () => {
    const { config } = first({ workloads: [{ name: 'register', endsEarly: true }] });
    expect(config).toMatchObject({ failFast: true, stopOnCrash: true, killAtEnd: true });
  });

  it('lets a store with forbidden log lines flush its output', () => {
    expect(first({ checksLogs: true }).config.killAtEnd).toBeUndefined();
  });
});

describe('the rest of the opening', () => {
  it('has a trial for each class of bugs that the system can have', () => {
    expect(names()).toEqual(['storms', 'leases', 'other settings']);
    expect(names(services)).toEqual(['failing dependencies', 'long outage']);
    expect(names({ faults: ['clock'] })).toEqual([]);
    expect(names({ ...services, fixed: { environment: 'local' } })).not.toContain('long outage');
    expect(names({ ...services, maxOutageMs: 0 })).not.toContain('long outage');
  });

  it('consists of tests that can be planned, with seeds of their own', () => {
    const configs = [first(), ...later()].map(({ config }) => config);
    for (const { settings: _, ...config } of configs) {
      const { script, faults } = planTest({ ...config, system: 'etcd' });
      expect(script?.replaces !== 'faults').toBe(faults.includes('storm'));
    }
    expect(new Set(configs.map(({ seed }) => seed).filter(isOpeningSeed)).size).toBe(configs.length);
  });

  it("takes its seeds from the campaign's", () => {
    const seeds = [1, 2, 1_000_000].flatMap((campaignSeed) =>
      later({ campaignSeed }).map(({ config }) => config.seed),
    );
    expect(new Set(seeds.filter(isOpeningSeed)).size).toBe(3 * later().length);
  });

  it('waits no longer than the measured store needs in its other parts', () => {
    expect(part('other settings')?.overtimeMs).toBeLessThan(15_000);
  });

  it('fails the disk of a single node again and again, in a trial of its own', () => {
    const faults = ['power', 'disk-error'];
    const single = { faults, nodes: 1, nodeNames: ['n1'], timing: { startMs: 1_000, latencyMs: 5 } };
    expect(injectionsOf(part('disk errors', single))).toEqual(Array(6).fill('break-disk one'));
    expect(part('restarts', single)?.nemesis).toEqual(['power']);
    expect(names({ faults })).not.toContain('disk errors');
  });

  it('repeats the outage behind services, whose replicas hide one that is stuck', () => {
    expect(injectionsOf(part('long outage', services))).toEqual(Array(3).fill('kill db:cache'));
    const withShutdown = {
      ...services,
      faults: ['kill', 'terminate'],
      targeted: { ...services.targeted, terminate: ['terminate', 'terminate:db'] },
    };
    expect(injectionsOf(part('long outage', withShutdown))).toEqual([
      'terminate db',
      'terminate db',
      'kill db:cache',
    ]);
  });

  it('cuts the power under the other values of each setting', () => {
    const settings = { sync: ['always', 'lazy', 'never'], snapshotEntries: ['1000', '10'] };
    const configs = ['other settings', 'other settings 2'].map((name) => part(name, { settings }));
    expect(configs.map((config) => config?.settings)).toEqual([
      'sync=lazy,snapshotEntries=1000',
      'sync=never,snapshotEntries=1000',
    ]);
    expect(configs.map(injectionsOf)).toEqual([['power-off all'], ['power-off all']]);
  });

  it.each<[Partial<OpeningSearch>, string | undefined]>([
    [{}, 'storm,partition,reset,pause,kill,power'],
    [{ storm: { syncsLater: true } }, 'storm,partition,reset,pause,kill'],
    [{ faults: ['partition', 'kill'], targeted: { kill: ['kill:n2'] } }, 'storm,partition'],
    [{ faults: ['kill'], targeted: { kill: ['kill:n2'] } }, undefined],
  ])('storms only with the faults that %j allows', (changes, nemesis) => {
    expect(part('storms', changes)?.nemesis?.join()).toBe(nemesis);
    expect(names(changes).includes('restarts')).toBe(nemesis?.includes('kill') !== true);
  });

  it('crashes a voter only if the adapter declares Raft', () => {
    const faults = ['partition', 'crash-voter'];
    expect(names({ declaresRaft: true, faults })).toContain('crashed voter');
    expect(names({ isKnownRaft: true, faults })).not.toContain('crashed voter');
  });

  it.each([
    [['n1', 'n2', 'n3'], 'n1:n3', 'n2'],
    [['n1', 'n2', 'n3', 'n4', 'n5'], 'n1,n2:n4,n5', 'n3'],
  ])(
    'restarts the one node of %j that both sides of a cut need, if there is no leader',
    (nodeNames, cut, bridge) => {
      const config = part('restarted bridge', { isLeaderless: true, nodeNames });
      expect(injectionsOf(config)).toEqual([`start-partition ${cut}`, ...Array(30).fill(`kill ${bridge}`)]);
      expect(callsOf(config).at(-2)).toBe('stop-partition');
      expect(config).toMatchObject({ concurrency: 20 * nodeNames.length, opsPerKey: 4, rereadKeys: true });
    },
  );

  it("checks only safety under the bridge's many clients, and keeps the user's exceptions", () => {
    const changes = { isLeaderless: true, fixed: { environment: 'sim', without: ['rerun'] } };
    expect(part('restarted bridge', changes)).toMatchObject({
      without: ['rerun', 'laps'],
      allow: ['liveness'],
    });
    expect(later({ ...changes, ...withoutCuts }).filter(({ config }) => config.allow)).toEqual([]);
  });

  it('has no bridge for a store with a leader, or without both of its faults', () => {
    expect(names()).not.toContain('restarted bridge');
    for (const faults of [['partition'], ['kill']])
      expect(names({ isLeaderless: true, faults })).not.toContain('restarted bridge');
  });

  it('delays the messages of one node after another, unless the campaign lacks that fault', () => {
    const calls = injectionsOf(part('late messages', { isLeaderless: true, faults: ['long-delay'] }));
    expect(calls.slice(0, 4)).toEqual(
      ['n1:n2,n3', 'n2:n1,n3', 'n3:n1,n2', 'n1:n2,n3'].map((sides) => `start-long-delay ${sides}`),
    );
    expect(names({ isLeaderless: true })).not.toContain('late messages');
  });

  it('skews clocks in a short storm of its own, since a skew excuses stalls', () => {
    expect(part('leases')).toMatchObject({
      nemesis: ['storm', 'partition', 'kill', 'clock'],
      timeLimitMs: 24_300,
    });
    expect(names({ faults: ['partition', 'kill'] })).not.toContain('leases');
  });

  it('has small thresholds in its storms', () => {
    expect(part('storms')?.settings).toBe('sync=lazy,snapshotEntries=10');
  });

  it('makes each dependency fail many times in a row', () => {
    const calls = injectionsOf(part('failing dependencies', services));
    for (const call of ['start-reset db:one', 'start-reset cache:one', 'kill db:one', 'kill cache:one'])
      expect(calls.filter((each) => each === call).length).toBeGreaterThan(3);
  });

  it('is shorter for a store that costs more, and shares a cluster that is expensive to start', () => {
    const rounds = (callsPerSecond: number) =>
      injectionsOf(part('restarts', { callsPerSecond, timing: { startMs: 1_000, latencyMs: 5 } })).length;
    expect([rounds(1_000), rounds(50_000)]).toEqual([6, 2]);
    const stormMs = (callsPerSecond: number) => part('storms', { callsPerSecond })?.timeLimitMs;
    expect([stormMs(2_000), stormMs(50_000)]).toEqual([120_300, 24_300]);
    expect(names({ ...services, stretch: 2 })).toEqual(['failing dependencies + long outage']);
  });

  it('knows its own trials in the corpus, and not a drawn one with the same seed', () => {
    for (const { config, parts } of [first(), ...later()])
      expect(withParts(cluster, config).parts).toEqual(parts);
    expect(withParts(cluster, { workload: 'set', seed: 0 }).parts).toBeUndefined();
  });

  it.each([2, 3, 7])('is divided among %i shards', (count) => {
    const shares = Array.from({ length: count }, (_, i) => later({}, { index: i + 1, count }));
    const bySeed = (tests: ReturnType<typeof later>) =>
      tests.toSorted((a, b) => a.config.seed - b.config.seed);
    expect(bySeed(shares.flat())).toEqual(bySeed(later()));
    expect(shares.filter((share) => share.length > 0).length).toBeGreaterThan(1);
  });

  it.each([{ timeLimitMs: 5_000 }, { nemesisIntervalMs: 20_000 }, { overtimeMs: 0 }])(
    'gives way to the timing %j',
    (fixed) => expect(names({ fixed })).toEqual([]),
  );
});
