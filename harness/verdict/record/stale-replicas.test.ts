import { expect, it } from 'vitest';
import { History } from '../../../checkers/history/history.ts';
import { staleReplicasOf } from './stale-replicas.ts';

type Read = readonly [node: string, result: readonly number[] | 'refused'];

const phase = (value: string) =>
  (['invoke', 'info'] as const).map((type) => ({ process: 'nemesis', f: 'phase', type, value }) as const);
const add = (value: number, outcome: 'ok' | 'info') =>
  (['invoke', outcome] as const).map((type) => ({ process: value, node: 'n1', f: 'add', type, value }));
const read = ([node, value]: Read) => [
  { process: 0, node, f: 'read', type: 'invoke' } as const,
  {
    process: 0,
    node,
    f: 'read',
    ...(value === 'refused' ? ({ type: 'fail' } as const) : ({ type: 'ok', value } as const)),
  },
];
const refusals = (count: number) => Array.from({ length: count }, (): Read => ['n2', 'refused']);

/** 1 and 2 were acknowledged, 3 was not, and n1 has both. */
function staleAfter(reads: readonly Read[], end = phase('final-timeout')) {
  const writes = [...add(1, 'ok'), ...add(2, 'ok'), ...add(3, 'info')];
  const ops = [...writes, ...phase('final'), ...[['n1', [1, 2]] as const, ...reads].flatMap(read), ...end];
  return staleReplicasOf(History.of(ops.map((op, time) => ({ ...op, time }))), {
    workload: 'set',
    lapCalls: [],
  });
}

it.each<[string, Read[], number]>([
  ['has everything that was acknowledged', [['n2', [1, 2]]], 0],
  [
    'has caught up',
    [
      ['n2', []],
      ['n2', [1, 2, 3]],
    ],
    0,
  ],
  [
    'is frozen',
    [
      ['n2', [1]],
      ['n2', [1]],
    ],
    1,
  ],
  ['is frozen, and sheds some reads', [['n2', [3]], ...refusals(3)], 2],
  ['serves no reads', refusals(2), 0],
  ['has stopped serving reads', [['n2', [1]], ...refusals(10)], 0],
])('a replica that %s', (_, reads, missing) => {
  expect(staleAfter(reads)).toEqual(missing === 0 ? [] : [{ node: 'n2', missing, writes: 2 }]);
});

it('convicts no replica before the final timeout', () => {
  expect(staleAfter([['n2', [1]]], [])).toEqual([]);
});
