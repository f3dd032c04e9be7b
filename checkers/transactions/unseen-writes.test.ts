import { expect, it } from 'vitest';
import { done, info, invoke, ok, type ScriptedOp, scripted } from '../history/scripted-history.fixture.ts';
import type { Json } from '../json.ts';
import { AcknowledgedWrites } from './missing-writes.ts';
import { tableOfHistory } from './table-of-history.ts';
import { unseenWrites } from './unseen-writes.ts';

type Ops = readonly ScriptedOp[];
const txn = (...steps: Json[]): Ops => done(0, 'txn', steps);
const begin = (process: number, step: Json) => invoke(process, 'txn', [step]);

it.each<[string, Ops, number[]]>([
  ['a list', [...txn(['append', 'x', 1]), ...txn(['append', 'x', 2]), ...txn(['r', 'x', [1]])], [2]],
  [
    'a list that had it before',
    [...txn(['append', 'x', 1]), ...txn(['r', 'x', [1]]), ...txn(['r', 'x', null])],
    [1],
  ],
  [
    'a list that catches up',
    [...txn(['append', 'x', 1]), ...txn(['r', 'x', []]), ...txn(['r', 'x', [1]])],
    [],
  ],
  [
    'a concurrent read',
    [begin(1, ['r', 'x', null]), ...txn(['append', 'x', 1]), ok(1, 'txn', [['r', 'x', []]])],
    [],
  ],
  ['an unacknowledged write', [begin(1, ['append', 'x', 1]), info(1, 'txn'), ...txn(['r', 'x', []])], []],
  ['an older value', [...txn(['w', 'x', 1]), ...txn(['w', 'x', 2]), ...txn(['r', 'x', 1])], [2]],
  ['an empty register', [...txn(['w', 'x', 1]), ...txn(['w', 'x', 2]), ...txn(['r', 'x', null])], [1, 2]],
  [
    'the value of a late write',
    [begin(1, ['w', 'x', 1]), info(1, 'txn'), ...txn(['w', 'x', 2]), ...txn(['r', 'x', 1])],
    [],
  ],
  [
    'a read of an own write',
    [...txn(['w', 'x', 1]), ...txn(['r', 'x', null]), ...txn(['w', 'x', 2], ['r', 'x', 2])],
    [1],
  ],
])('%s', (_, ops, expected) => {
  const table = tableOfHistory(scripted(...ops));
  expect(unseenWrites(table).map(({ write }) => table.opValue[write])).toEqual(expected);
});

it('a register may have very many final reads', () => {
  const [begun, written, , read] = scripted(...txn(['w', 'x', 1]), ...txn(['r', 'x', null]));
  expect(new AcknowledgedWrites([begun!, written!]).missingFrom(Array(140_000).fill(read))).toHaveLength(1);
});
