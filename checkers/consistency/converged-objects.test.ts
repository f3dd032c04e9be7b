// Which last reads break eventual consistency, and which histories cannot be checked.

import { expect, it } from 'vitest';
import { budget } from '../checker.ts';
import { done, info, invoke, type ScriptedOp, scripted } from '../history/scripted-history.fixture.ts';
import { keepsConsistency } from './keeps-level.ts';

const check = (model: string, ...ops: readonly ScriptedOp[]) =>
  keepsConsistency(model, 'eventual').check(scripted(...ops), budget({}));

const nemesis = (f: string): ScriptedOp => ({ type: 'info', process: 'nemesis', f });
const add = (value: number) => done(0, 'add', value);
const reads = (...values: readonly unknown[]) =>
  values.flatMap((value, process) => done(process, 'read', value as number));
const refused: ScriptedOp[] = [invoke(0, 'add', 9), { type: 'fail', process: 0, f: 'add', value: 9 }];

it.each<[string, 'valid' | 'invalid' | 'unknown', RegExp, readonly ScriptedOp[]]>([
  [
    'old reads before the end are not a violation',
    'valid',
    /converged/,
    [...add(1), ...reads([], []), ...reads([1], [1])],
  ],
  [
    'nodes that differ at the end',
    'invalid',
    /disagree.*process 0 has 1 but process 1 does not/,
    [...add(1), ...reads([1], [])],
  ],
  [
    'an element that no node has at the end',
    'invalid',
    /no final read contains 1/,
    [...add(1), ...reads([1], [1]), ...reads([], [])],
  ],
  [
    'an element that was never added',
    'invalid',
    /2 had not been added/,
    [...add(1), ...reads([1, 2], [1, 2])],
  ],
  ['an element that was refused', 'invalid', /rejected/, [...add(1), ...refused, ...reads([1, 9], [1, 9])]],
  [
    'an unacknowledged element that all nodes have',
    'valid',
    /converged/,
    [invoke(2, 'add', 1), info(2, 'add'), ...reads([1], [1])],
  ],
  [
    'an unacknowledged element that no node has',
    'valid',
    /converged/,
    [...add(2), invoke(2, 'add', 1), info(2, 'add'), ...reads([2], [2])],
  ],
  [
    'an unacknowledged element that some nodes have',
    'invalid',
    /disagree/,
    [invoke(2, 'add', 1), info(2, 'add'), ...reads([1], [])],
  ],
  ['no read after the last add', 'unknown', /no read succeeded after/, [...reads([], []), ...add(1)]],
  [
    'a partition that was never repaired',
    'unknown',
    /not healed/,
    [...add(1), nemesis('start-partition'), ...reads([1], [])],
  ],
  [
    'a repaired partition',
    'invalid',
    /disagree/,
    [nemesis('start'), ...add(1), nemesis('stop'), ...reads([1], [])],
  ],
])('a set: %s', async (_, validity, summary, ops) => {
  expect(await check('set', ...ops)).toMatchObject({ validity, summary: expect.stringMatching(summary) });
});

it.each<[string, 'valid' | 'invalid', RegExp, readonly ScriptedOp[]]>([
  ['old reads before the end', 'valid', /converged/, [...add(2), ...add(-1), ...reads(0, 2), ...reads(1, 1)]],
  [
    'an add that counts twice',
    'invalid',
    /process 0 has 4, but the sum of the adds is 2/,
    [...add(2), ...reads(4, 4)],
  ],
  ['a node that missed an add', 'invalid', /process 1 has 0/, [...add(2), ...reads(2, 0)]],
  [
    'an unacknowledged add that all nodes have',
    'valid',
    /converged/,
    [...add(1), invoke(2, 'add', 5), info(2, 'add'), ...reads(6, 6)],
  ],
  [
    'an unacknowledged add that counts in part',
    'invalid',
    /has 3/,
    [...add(1), invoke(2, 'add', 5), info(2, 'add'), ...reads(3, 3)],
  ],
  [
    'nodes that disagree on an unacknowledged add',
    'invalid',
    /disagree/,
    [...add(1), invoke(2, 'add', 5), info(2, 'add'), ...reads(6, 1)],
  ],
])('a counter: %s', async (_, validity, summary, ops) => {
  expect(await check('counter', ...ops)).toMatchObject({ validity, summary: expect.stringMatching(summary) });
});

it('reads right after the last add of a long history are not the last word', async () => {
  const before = [...add(1), ...Array.from({ length: 30 }, () => reads([1], [1])).flat(), ...add(2)];
  const after = reads([1, 2], [1]);
  expect((await check('set', ...before, ...after)).validity).toBe('unknown');
  const later = after.map((op, i) => ({ ...op, time: 3e9 + i }));
  expect((await check('set', ...before, ...later)).validity).toBe('invalid');
});
