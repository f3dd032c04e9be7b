import { expect, it } from 'vitest';
import type { OpeningSearch } from './aims.ts';
import { laterTests } from './opening-tests.ts';

const search: OpeningSearch = {
  campaignSeed: 1,
  fixed: { environment: 'sim', system: 'etcd' },
  workloads: [{ name: 'set' }, { name: 'register' }],
  faults: ['partition', 'kill'],
  deletesRegisters: true,
  nodeNames: ['n1', 'n2', 'n3'],
  roles: [],
};

it.each([1, 4])('adds one trial, and changes no other (stretch %i)', (stretch) => {
  const tests = laterTests({ ...search, stretch });
  const added = tests.filter(({ parts }) => parts.includes('mixed deletes'));
  expect(added).toMatchObject([{ parts: ['mixed deletes'], config: { workload: 'register' } }]);
  expect(tests.filter((test) => !added.includes(test))).toEqual(
    laterTests({ ...search, deletesRegisters: false, stretch }),
  );
});

it.each<Partial<OpeningSearch>>([
  { fixed: { without: ['deletes'] } },
  { fixed: { without: ['mixed-deletes'] } },
  { fixed: { consistency: 'sequential' } },
  { workloads: [{ name: 'set' }] },
])('a campaign with %j has no such trial', (changes) => {
  expect(laterTests({ ...search, ...changes }).flatMap(({ parts }) => parts)).not.toContain('mixed deletes');
});
