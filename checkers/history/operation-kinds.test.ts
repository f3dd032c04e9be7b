import { expect, it } from 'vitest';
import { History, type NewOp } from './history.ts';
import {
  completionsWhere,
  countInvocations,
  invocationsWhere,
  nemesisEvents,
  operationKinds,
} from './operation-kinds.ts';

const historyOf = (...ops: Omit<NewOp, 'time'>[]) => History.of(ops.map((op) => ({ ...op, time: 0 })));

it.each([
  [undefined, 'absent'],
  [null, 'null'],
  [false, 'boolean'],
  [0, 'natural'],
  [-1, 'number'],
  [0.5, 'number'],
  ['', 'string'],
  [[1, 2], 'naturals'],
  [[1, null], 'array'],
  [[1, 2, 3], 'array'],
  [{ a: 1 }, 'object'],
])('the form of %j is %s', (value, form) => {
  const given = value === undefined ? {} : { value };
  const history = historyOf(
    { process: 0, type: 'invoke', f: 'f', ...given },
    { process: 0, type: 'fail', f: 'f', ...given, found: given },
  );
  expect(operationKinds(history)).toMatchObject([
    { argument: form, result: form, found: form, isEcho: true },
  ]);
});

const history = historyOf(
  { process: 0, type: 'invoke', f: 'write', value: 1 },
  { process: 'nemesis', type: 'info', f: 'write' },
  { process: 1, type: 'invoke', f: 'write', value: 2 },
  { process: 1, type: 'ok', f: 'write', value: 2 },
  { process: 0, type: 'ok', f: 'write', value: 1 },
  { process: 0, type: 'invoke', f: 'write', value: 3 },
  { process: 0, type: 'ok', f: 'write', value: 4 },
  { process: 0, type: 'invoke', f: 'read' },
);

it('counts each client operation in one kind', () => {
  expect(operationKinds(history)).toMatchObject([
    { f: 'write', outcome: 'ok', isEcho: true, first: 0, count: 2 },
    { f: 'write', outcome: 'ok', isEcho: false, first: 5, count: 1 },
    { f: 'read', outcome: 'info', found: undefined, first: 7, count: 1 },
  ]);
  expect(countInvocations(history)).toBe(4);
});

it('lists events in the order of the history', () => {
  expect([...invocationsWhere(history, ({ isEcho }) => isEcho)]).toEqual([0, 2, 7]);
  expect([...completionsWhere(history, ({ isEcho }) => isEcho)]).toEqual([3, 4]);
  expect(nemesisEvents(history)).toEqual([1]);
});

it('classifies a changed copy again', () => {
  const failed = historyOf(
    { process: 0, type: 'invoke', f: 'cas', value: [1, 2] },
    { process: 0, type: 'fail', f: 'cas', found: { value: null } },
  );
  expect(operationKinds(failed)[0]?.found).toBe('null');
  expect(operationKinds(failed.findingNothing(Int32Array.of(1)))[0]?.found).toBe('absent');
  expect(operationKinds(failed.withoutValues([0]))[0]?.argument).toBe('absent');
});
