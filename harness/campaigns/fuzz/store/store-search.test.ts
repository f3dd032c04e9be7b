import { expect, it } from 'vitest';
import type { FuzzOptions } from '../fuzz-options.ts';
import { drawTest } from './draw-test.ts';
import { storeSearch } from './store-search.ts';

const searchWith = (options: FuzzOptions) =>
  storeSearch({ system: 'etcd', environment: 'docker', ...options });
const faultsWith = async (options: FuzzOptions) =>
  (await searchWith({ workload: 'register', ...options })).faults;

async function testsWith(options: FuzzOptions) {
  const search = await searchWith(options);
  return Array.from({ length: 60 }, (_, i) => drawTest(search, i + 1));
}

it('--except removes faults from the default ones', async () => {
  const all = await faultsWith({});
  expect(all).toEqual(expect.arrayContaining(['kill', 'power', 'partition']));
  expect(await faultsWith({ except: ['kill', 'power'] })).toEqual(
    all.filter((fault) => fault !== 'kill' && fault !== 'power'),
  );
});

it('--nemesis selects a fault that the configuration leaves out', async () => {
  expect(await faultsWith({ except: ['kill'], nemesis: ['kill'] })).toEqual(['kill']);
});

it('a fault with targets strikes only those', async () => {
  const tests = await testsWith({ nemesis: ['kill:a', 'kill:leader', 'reset'], nodes: ['a', 'b', 'c'] });
  expect(new Set(tests.flatMap(({ nemesis }) => nemesis))).toEqual(
    new Set(['kill:a', 'kill:leader', 'reset']),
  );
});

it('--skip-calls applies to every trial of the workloads that make the call', async () => {
  const tests = await testsWith({ skipCalls: ['compact'] });
  const skipping = tests.filter(({ skipCalls }) => skipCalls?.includes('compact'));
  expect(skipping).toEqual(tests.filter(({ workload }) => workload === 'kv'));
  expect(skipping.length).toBeGreaterThan(0);
  expect(skipping.length).toBeLessThan(tests.length);
});

it.each<[FuzzOptions, RegExp]>([
  [{ except: ['kil'] }, /^--except: .*kil.*kill/],
  [{ nemesis: ['pause', 'kill:n6'] }, /^--nemesis: kill cannot target 'n6'/],
  [{ skipCalls: ['compcat'] }, /^--skip-calls: no workload can skip 'compcat'.*compact/],
  [{ skipCalls: ['read'], workload: 'register' }, /^--skip-calls: the workload register cannot skip 'read'/],
])('rejects %j', async (options, message) => {
  await expect(searchWith(options)).rejects.toThrow(message);
});

it('draws slow-thread only if it is named', async () => {
  const redis = { system: 'redis', environment: 'sim' };
  const { faults, undrawnFaults } = await storeSearch(redis);
  expect(faults).not.toContain('slow-thread');
  expect(undrawnFaults).toEqual(['slow-thread']);
  expect((await storeSearch({ ...redis, nemesis: ['slow-thread'] })).faults).toEqual(['slow-thread']);
});
