import { expect, it } from 'vitest';
import { planTest } from '../../../plan/plan-test.ts';
import { probeTest, withProbeCalls } from './probe.ts';
import type { StoreSearch } from './search-space.ts';

const search: StoreSearch = {
  fixed: {},
  workloads: [{ name: 'register' }],
  faults: ['kill', 'pause', 'clock'],
};

function callsOf(changes: Partial<StoreSearch>): unknown {
  const test = probeTest({ ...search, ...changes }, undefined);
  return JSON.parse(withProbeCalls(test, planTest(test)).faultCalls ?? '[]');
}

it.each<[string, Partial<StoreSearch>, unknown]>([
  ['keeps the leader away', {}, [[0, 'pause', 'primaries']]],
  [
    'heals a single node at once',
    { nodes: 1 },
    [
      [0, 'pause', 'one'],
      [0, 'resume'],
    ],
  ],
  [
    'keeps to the targets that the user named',
    { targeted: { pause: ['pause:n2'] } },
    [
      [0, 'pause', ['n2']],
      [0, 'resume'],
    ],
  ],
  ['uses no fault that the campaign does not have', { faults: ['clock'] }, []],
])('the probe %s', (_, changes, calls) => {
  expect(callsOf(changes)).toEqual(calls);
});

it('the probe of a system with roles hits one node of a role behind the clients', () => {
  const roles = [
    { name: 'app', nodes: ['app'], clientNodes: ['app'] },
    { name: 'db', nodes: ['db'], clientNodes: [] },
  ];
  const test = probeTest({ ...search, targeted: { pause: ['pause', 'pause:app', 'pause:db'] } }, roles);
  expect(test.nemesis).toEqual(['pause:db']);
  const plan = { ...planTest({ ...test, nemesis: ['pause'] }), faultTargets: { pause: [{ role: 'db' }] } };
  expect(withProbeCalls(test, plan).faultCalls).toContain('{"role":"db","target":"one"}');
});

it('the probe ends at its first violation, as trials do', () => {
  const workloads = [{ name: 'register', endsEarly: true }];
  expect(probeTest({ ...search, workloads }, undefined)).toMatchObject({ failFast: true, stopOnCrash: true });
});
