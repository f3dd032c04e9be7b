import { expect, it } from 'vitest';
import type { OpeningSearch } from './aims.ts';
import { withLargeValues } from './large-values.ts';
import { laterTests } from './opening-tests.ts';

const timing = { startMs: 1_000, latencyMs: 5 };
const undeclared: OpeningSearch = {
  campaignSeed: 1,
  fixed: { environment: 'sim' },
  workloads: [{ name: 'register' }, { name: 'set' }],
  faults: ['partition', 'kill'],
  timing: { ...timing, failoverMs: 2_000 },
  nodeNames: ['n1', 'n2', 'n3'],
  roles: [],
};
const declared = { ...undeclared, largeValueBytes: 70_000 };

it.each([1, 4])('adds one trial, and changes no other (stretch %i)', (stretch) => {
  const tests = laterTests({ ...declared, stretch });
  const padded = tests.filter(({ config }) => config.largeValueBytes !== undefined);
  expect(padded).toMatchObject([{ parts: ['large values'], config: { workload: 'register' } }]);
  expect(tests.filter((test) => !padded.includes(test))).toEqual(laterTests({ ...undeclared, stretch }));
});

it.each<[string, Partial<OpeningSearch>, readonly unknown[]]>([
  ['three nodes', {}, [['n1'], ['n3'], 'all']],
  ['five nodes', { nodeNames: ['n1', 'n2', 'n3', 'n4', 'n5'] }, [['n1'], ['n4', 'n5'], 'all']],
  ['a store without failover', { timing }, ['follower', 'all']],
  ['a single node', { nodeNames: ['n1'] }, ['all']],
])('chooses the nodes to kill for %s', (_, changes, targets) => {
  const test = laterTests({ ...declared, ...changes }).find(({ parts }) => parts.includes('large values'));
  const calls = JSON.parse(test?.config.faultCalls ?? '[]') as [number, string, unknown][];
  expect(calls.filter(([, f]) => f === 'kill').map(([, , target]) => target)).toEqual(targets);
});

it('lists large values as left out if the search for a size is turned off', async () => {
  const search = await withLargeValues({ ...undeclared, fixed: { without: ['size-search'] } }, 70_000);
  expect(search.largeValueBytes).toBeUndefined();
  expect(search.leftOut).toMatchObject([
    { name: 'large values', why: expect.stringContaining('size-search') },
  ]);
});
