import { expect, test } from 'vitest';
import { History } from '../../../../checkers/history/history.ts';
import type { Call, Op } from '../../../../checkers/history/operation.ts';
import { unreadableCheck } from '../../names/signatures.ts';
import { sorted } from '../../outcomes/outcome.fixture.ts';
import { judgedRun } from '../../record/judged-run.ts';
import { judgeUnreadable, readsToRepeat } from './unreadable.ts';

type Entry = readonly [seconds: number, call: Call & { node?: string }, type: Op['type']];

const write = { f: 'write', key: 'a', value: 1 };
const read = { f: 'read', key: 'a' };
const failingFor = (seconds: number, call: Entry[1] = read): Entry[] => [
  [11, call, 'fail'],
  [11 + seconds, call, 'fail'],
];

/** The final phase begins after ten seconds. */
function runOf(entries: readonly Entry[], environment = 'sim') {
  const final: Entry = [10, { f: 'phase', value: 'final' }, 'info'];
  const ops = [final, ...entries]
    .toSorted(([a], [b]) => a - b)
    .flatMap(([seconds, call, type], i) => {
      const op = { ...call, process: call.f === 'phase' ? ('nemesis' as const) : i, time: seconds * 1e9 };
      const error = type === 'fail' && { error: { code: 'store-error', message: 'checksum mismatch' } };
      return [
        { ...op, type: 'invoke' as const },
        { ...op, type, ...error },
      ];
    });
  const plan = { nodes: ['n1'], faults: [], environment, recoveryTimeoutMs: 60_000 };
  return judgedRun(plan, History.of(ops), { exits: [] }, false);
}

test('an acknowledged key that only gives errors is lost, and is read again until then', () => {
  const run = runOf([[1, write, 'ok'], ...failingFor(30)]);
  expect(judgeUnreadable(run)?.parts?.[unreadableCheck]).toMatchObject({
    validity: 'invalid',
    summary: expect.stringMatching(/all 2 reads of "a" failed for 30 s.*checksum mismatch/),
  });
  expect(readsToRepeat(run)).toEqual([{ call: read }]);
});

test('so is a key of a transaction', () => {
  const txn = (...value: (string | number | null)[][]) => ({ f: 'txn', value });
  const entries: Entry[] = [[1, txn(['append', 1, 5], ['r', 2, null]), 'ok']];
  expect(judgeUnreadable(runOf([...entries, ...failingFor(30, txn(['r', 1, null]))]))).toBeDefined();
  expect(judgeUnreadable(runOf([...entries, ...failingFor(30, txn(['r', 2, null]))]))).toBeUndefined();
});

test.each([
  ['in real time', 30, 'local'],
  ['after a short wait', 3, 'sim'],
])('it is unknown %s', (_, seconds, environment) => {
  const run = runOf([[1, write, 'ok'], ...failingFor(seconds)], environment);
  expect(sorted(judgeUnreadable(run)).checklist).toMatchObject([{ status: 'not-shown', obstacle: 'stall' }]);
});

test.each<[string, Entry[]]>([
  [
    'a later read returns it',
    [
      [1, write, 'ok'],
      [50, read, 'ok'],
    ],
  ],
  ['its write was not acknowledged', [[1, write, 'info']]],
  [
    'it may have been deleted',
    [
      [1, write, 'ok'],
      [2, { f: 'delete', key: 'a' }, 'info'],
    ],
  ],
])('nothing is lost if %s', (_, entries) => {
  const run = runOf([...entries, ...failingFor(30)]);
  expect([judgeUnreadable(run), readsToRepeat(run)]).toEqual([undefined, []]);
});

const on = (node: string, key = 'a') => ({ ...read, key, node });
const failsOnN2: Entry[] = [
  [1, write, 'ok'],
  [10.5, on('n1'), 'ok'],
  [10.5, on('n2', 'b'), 'ok'],
  ...failingFor(30, on('n2')),
];

test('a node that serves other reads must return the key too', () => {
  expect(readsToRepeat(runOf(failsOnN2)).map(({ call }) => call.key)).toEqual(['a', 'b']);
  expect(
    judgeUnreadable(runOf([...failsOnN2, [12, on('n2', 'b'), 'ok']]))?.parts?.[unreadableCheck],
  ).toMatchObject({
    validity: 'invalid',
    summary: expect.stringContaining('reads of "a" on n2 failed'),
  });
});

test('but not one that has stopped serving, or that refused some keys before the faults', () => {
  expect(judgeUnreadable(runOf(failsOnN2))).toBeUndefined();
  const sharded: Entry[] = [...failsOnN2, [2, on('n2'), 'fail'], [12, on('n2', 'b'), 'ok']];
  expect(judgeUnreadable(runOf(sharded))).toBeUndefined();
});
