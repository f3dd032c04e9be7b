import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { planConfig } from '../../../plan/plan-config.ts';
import type { FuzzOptions } from '../fuzz-options.ts';
import { drawTest } from './draw-test.ts';
import { firstTest } from './opening/opening-tests.ts';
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

it('changes the members only if the cluster can spare one', async () => {
  expect(await faultsWith({})).toContain('membership');
  expect(await faultsWith({ nodes: 2 })).not.toContain('membership');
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

it('a campaign with only corrupt also kills leaders, unless --except forbids that', async () => {
  const entriesWith = async (options: FuzzOptions) =>
    new Set((await testsWith({ nemesis: ['corrupt'], ...options })).flatMap(({ nemesis }) => nemesis));
  expect(await entriesWith({})).toEqual(new Set(['corrupt', 'kill:leader']));
  expect(await entriesWith({ except: ['kill'] })).toEqual(new Set(['corrupt']));
  expect(await faultsWith({})).not.toContain('corrupt');
});

it('a store with syncsLater can be measured with a power loss', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'faultline-search-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  const system = join(directory, 'store.mjs');
  await writeFile(
    system,
    "export default { name: 'lazy', syncsLater: true, start: () => ['true'], read() {}, write() {} };",
  );
  const search = await storeSearch({ system, environment: 'sim', nemesis: ['power'] });
  const { config } = firstTest({ ...search, campaignSeed: 1, nodeNames: ['n1', 'n2', 'n3'], roles: [] });
  expect((await planConfig(config)).plan.faults).toContain('power');
});
