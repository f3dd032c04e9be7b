import { expect, it } from 'vitest';
import { met } from '../../../../checkers/checklist.ts';
import { History, type NewOp } from '../../../../checkers/history/history.ts';
import type { JudgedPlan } from '../../../facts/recorded-facts.ts';
import { faultBands } from '../../../nemesis/registry.ts';
import { nothingToSay } from '../../outcomes/outcome.ts';
import { judgedRun } from '../../record/judged-run.ts';
import { checkReplication } from './replication.ts';

type Events = readonly Omit<NewOp, 'time'>[];

const call = (f: string, node: string, value: number): Events =>
  (['invoke', 'ok'] as const).map((type) => ({ process: 0, type, f, node, key: 'k', value }));
const write = (node: string, value: number) => call('write', node, value);
const read = (node: string, value: number) => call('read', node, value);
const fault = (f: string, evidence: Record<string, Record<string, string[]>> = {}): Events => [
  { process: 'nemesis', f, type: 'invoke' },
  { process: 'nemesis', f, type: 'info', value: { status: 'applied', evidence } },
];
const cut = fault('start-partition', { grudge: { n1: ['n2', 'n3'], n2: ['n1'], n3: ['n1'] } });
const bridge = fault('start-partition', { grudge: { n1: ['n2'], n2: ['n1'] } });
const heal = fault('stop-partition');

function runOf(steps: readonly Events[], more: Partial<JudgedPlan> = {}) {
  const plan = { nodes: ['n1', 'n2', 'n3'], faults: faultBands(['partition']), environment: 'sim' };
  const history = History.of(steps.flat().map((op, time) => ({ ...op, time })));
  return judgedRun({ ...plan, workload: 'register', ...more }, history, { exits: [] }, false);
}

const apart = [write('n1', 1), write('n2', 2), read('n1', 1), read('n2', 2)];

it.each([
  ['one node gets all calls', [write('n1', 1), read('n1', 1)], /^only n1/],
  ['each node keeps to itself', apart, /^no node ever returned/],
  [
    'a write crosses a partition',
    [cut, write('n1', 1), read('n2', 1), heal],
    /to n2 .* to n1 while a partition/,
  ],
])('replication is not checked if %s', (_, steps, reason) => {
  expect(checkReplication(runOf(steps), nothingToSay).items).toMatchObject([
    { why: expect.stringMatching(reason) },
  ]);
});

it.each([
  ['before the partition', [write('n1', 1), cut, read('n2', 1), heal]],
  ['after its heal', [cut, write('n1', 1), heal, read('n2', 1)]],
  ['on its own side', [cut, write('n3', 1), read('n2', 1), heal]],
  ['over a bridge', [bridge, write('n1', 1), read('n2', 1), heal]],
  ['from an equal write', [write('n3', 1), cut, write('n1', 1), read('n2', 1), heal]],
])('a node may get a value %s', (_, steps) => {
  expect(checkReplication(runOf(steps), nothingToSay).items).toEqual([]);
});

it('commits that Raft’s rules have checked show replication', () => {
  const commits = met({ kind: 'rule', name: 'commit-without-majority' }, '', { count: 9, unit: 'cases' });
  expect(checkReplication(runOf([write('n1', 1), read('n1', 1)]), { items: [commits] }).items).toEqual([]);
});
