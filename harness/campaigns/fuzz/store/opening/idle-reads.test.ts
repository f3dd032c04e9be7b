import { expect, it } from 'vitest';
import { planTest } from '../../../../plan/plan-test.ts';
import type { OpeningSearch } from './aims.ts';
import { laterTests } from './opening-tests.ts';

const cluster: OpeningSearch = {
  fixed: { environment: 'sim' },
  workloads: [{ name: 'set' }, { name: 'register' }],
  faults: ['partition', 'kill'],
  timing: { startMs: 1_000, latencyMs: 5, failoverMs: 2_000 },
  storm: { syncsLater: false },
  nodeNames: ['n1', 'n2', 'n3'],
  roles: [],
};
const raft: OpeningSearch = { ...cluster, declaresRaft: true };

const configsOf = (search: OpeningSearch) =>
  laterTests(search).flatMap(({ parts, config }) => (parts.includes('idle reads') ? config : []));

it('gives a Raft store one trial that can be planned', () => {
  const configs = configsOf(raft);
  expect(configs).toMatchObject([{ workload: 'register', nemesis: ['storm', 'partition', 'kill:all'] }]);
  for (const config of configs)
    expect(planTest({ ...config, system: 'etcd' }).script?.replaces).toBe('faults');
});

it('uses only the faults of the campaign', () => {
  expect(configsOf({ ...raft, faults: ['power', 'snapshot'] })).toMatchObject([
    { nemesis: ['storm', 'snapshot', 'power:all'] },
  ]);
});

it('needs Raft, registers and storms', () => {
  const { storm: _, ...withoutStorms } = raft;
  expect([cluster, withoutStorms, { ...raft, workloads: [{ name: 'set' }] }].flatMap(configsOf)).toEqual([]);
});
