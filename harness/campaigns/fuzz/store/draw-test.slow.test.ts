import { describe, expect, it } from 'vitest';
import { withDefaults } from '../../../plan/config/test-config.ts';
import { configFromArgv, toArgv } from '../../../plan/flags/config-command.ts';
import { drawTest } from './draw-test.ts';
import { faultOf, type StoreSearch } from './search-space.ts';

const search = {
  fixed: { environment: 'sim', system: './my-store.mjs' },
  workloads: [{ name: 'queue' }],
  faults: ['partition', 'kill', 'pause'],
};
const seeds = Array.from({ length: 200 }, (_, i) => i + 1);
const commandsOf = (space: StoreSearch) => seeds.map((seed) => toArgv(drawTest(space, seed)).join(' '));

describe('the test of a seed', () => {
  it('is the same each time, and understood by the command line', () => {
    for (const seed of seeds.slice(0, 10)) {
      expect(drawTest(search, seed)).toEqual(drawTest(search, seed));
      const argv = toArgv(drawTest(search, seed));
      expect(toArgv(configFromArgv(argv))).toEqual(argv);
      expect(drawTest(search, seed)).toMatchObject({ workload: 'queue', ...search.fixed, seed });
    }
  });

  it('has the number of nodes that the system needs', () => {
    expect(drawTest({ ...search, nodes: 1 }, 1).nodes).toBe(1);
  });

  it('ends at the first violation if the workload can be checked meanwhile', () => {
    expect(drawTest({ ...search, workloads: [{ name: 'queue', endsEarly: true }] }, 1).failFast).toBe(true);
    expect(drawTest(search, 1).failFast).toBeUndefined();
  });

  it('aims at rare code only if the user has named that target', () => {
    const aimed = (more: object) =>
      [
        ...new Set(
          commandsOf({ ...search, ...more }).flatMap((each) => each.match(/\w+(?=:rare-code)/g) ?? []),
        ),
      ].toSorted();
    expect(aimed({})).toEqual([]);
    expect(aimed({ targeted: { kill: ['kill:rare-code'] } })).toEqual(['kill']);
  });

  it('has tests in which some nodes get no writes', () => {
    const clients = seeds.map((seed) => {
      const { nodes, concurrency } = drawTest(search, seed);
      return [nodes, concurrency].join();
    });
    expect([...new Set(clients)].toSorted()).toEqual(['3,12', '3,2n', '3,4', '5,12', '5,2n', '5,6']);
  });

  it('lets clients wait for paused nodes in some tests with pauses, and in no others', () => {
    const kinds = seeds.map((seed) => {
      const command = toArgv(drawTest(search, seed)).join(' ');
      return [command.includes('pause'), command.includes('--wait-for-resume')].join();
    });
    expect([...new Set(kinds)].toSorted()).toEqual(['false,false', 'true,false', 'true,true']);
  });

  it('reads old registers again in some tests, with clients that follow the leader if they can', () => {
    const kinds = (more: object) => {
      const parts = ['--wait-for-resume', '--reread-keys', '--ops-per-key 4', '--follow-leader'];
      const commands = commandsOf({ ...search, ...more });
      return [
        ...new Set(commands.map((text) => parts.filter((part) => text.includes(part)).join(' '))),
      ].toSorted();
    };
    const register = { workloads: [{ name: 'register' }] };
    expect(kinds({ canFollowLeader: true })).toEqual(['', '--wait-for-resume']);
    expect(kinds(register)).toEqual(['', '--reread-keys --ops-per-key 4', '--wait-for-resume']);
    expect(kinds({ ...register, canFollowLeader: true })).toContain(
      '--reread-keys --ops-per-key 4 --follow-leader',
    );
  });

  it('skips every subset of the optional calls in some tests', () => {
    const kv = { ...search, workloads: [{ name: 'kv', skippableCalls: ['watch', 'compact'] }] };
    const skipped = commandsOf(kv).map((command) => /--skip-calls (\S+)/.exec(command)?.[1] ?? '');
    expect([...new Set(skipped)].toSorted()).toEqual(['', 'compact', 'watch', 'watch,compact']);
  });

  it('keeps connections in some tests, and with transactions only if the adapter rolls back', () => {
    const share = (more: object) =>
      commandsOf({ ...search, ...more }).filter((command) => command.includes('--keep-connections')).length /
      seeds.length;
    const append = { canKeepConnections: true, workloads: [{ name: 'append' }] };
    expect(share({ ...append, workloads: [{ name: 'register' }] })).toBeCloseTo(1 / 3, 0.5);
    expect(share({ ...append, rollsBack: true })).toBeCloseTo(1 / 3, 0.5);
    expect(share(append)).toBe(0);
    expect(share({})).toBe(0);
  });

  it.each([200, 2_000, 30_000])('fits a store whose failover takes %i ms', (failoverMs) => {
    const timing = {
      startMs: 2 * failoverMs,
      latencyMs: failoverMs / 50,
      failoverMs,
      recoveryMs: failoverMs,
    };
    const tests = seeds.map((seed) => drawTest({ ...search, timing }, seed));
    const outlasting = tests.filter(({ nemesisIntervalMs = 0 }) => nemesisIntervalMs > failoverMs);
    expect(outlasting.length).toBeGreaterThan(0.6 * tests.length);
    const [median] = tests
      .map(({ nemesisIntervalMs = 0 }) => nemesisIntervalMs)
      .sort((a, b) => a - b)
      .slice(100);
    expect(median).toBeLessThan(4 * failoverMs);
    for (const test of tests.map(withDefaults)) {
      expect(test.timeLimitMs).toBeGreaterThan(2 * (test.nemesisIntervalMs ?? Infinity));
      expect(test.opTimeoutMs).toBeGreaterThan(2 * timing.latencyMs);
      expect(Math.min(test.overtimeMs, test.startTimeoutMs, test.recoveryTimeoutMs)).toBeGreaterThan(
        2 * timing.startMs,
      );
    }
  });

  it('has every workload and every value of a setting, and kills all nodes in some tests', () => {
    const more = {
      workloads: [{ name: 'set' }, { name: 'kv', calls: 9 }],
      settings: { a: ['1', '2'], b: ['x'] },
    };
    const space = { ...search, ...more };
    const tests = seeds.map((seed) => toArgv(drawTest(space, seed)));
    const after = (word: string) => tests.map((words) => words[words.indexOf(word) + 1]);
    expect(new Set(after('test'))).toEqual(new Set(['set', 'kv']));
    expect(after('test').filter((name) => name === 'kv').length).toBeGreaterThan(seeds.length / 2);
    expect(new Set(after('--settings'))).toEqual(new Set(['a=1,b=x', 'a=2,b=x']));
    expect(after('--nemesis')).toContain('kill:all');
  });

  it('takes the power of all nodes, unless the store relies on its copies', () => {
    const some = { ...search, faults: ['power'] };
    const tests = (more: object) => commandsOf({ ...some, ...more }).join();
    expect(tests({})).toContain('power:all');
    expect(tests({ syncsLater: true })).not.toContain('power:all');
  });

  it('has one to three of the faults, and every combination comes up', () => {
    const drawn = seeds.map((seed) => {
      return drawTest(search, seed).nemesis?.map(faultOf).toSorted().join();
    });
    expect([...new Set(drawn)].map(String).toSorted()).toEqual([
      'kill',
      'kill,partition',
      'kill,partition,pause',
      'kill,pause',
      'partition',
      'partition,pause',
      'pause',
    ]);
  });
});
