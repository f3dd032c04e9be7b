// A repeat is reported exactly if brute force finds an order with one call executed twice.

import { expect, it } from 'vitest';
import { budget } from '../../checker.ts';
import { completeModel } from '../../custom-model/complete-model.ts';
import type { Call, Operation, Result } from '../../history/operation.ts';
import { illegal, legal, type Model } from '../../model.ts';
import { counter } from '../../objects/counter/counter-model.ts';
import { list } from '../../objects/list/list-model.ts';
import { map } from '../../objects/map/map-model.ts';
import { queue } from '../../objects/queue/queue-model.ts';
import { casRegister } from '../../objects/register/cas-register-model.ts';
import { randomNumbers } from '../../random-numbers.ts';
import { check } from '../check.ts';
import { everyOrder } from '../testing/brute-force.fixture.ts';
import { historyOf } from '../testing/history-script.fixture.ts';

type Below = (limit: number) => number;

interface Subject {
  readonly model: Model<unknown>;
  /** Few repeats in a register have a visible effect. */
  readonly seeds?: number;
  readonly calls: (value: number, below: Below) => readonly Call[];
  /** The result of a correct object. */
  readonly resultOf: (state: never, call: Call) => Result;
}

const read: Call = { f: 'read' };
const valueResult = (value: Result['value']): Result => (value === undefined ? {} : { value });

const register = (valueOf: (value: number) => number): Subject => ({
  model: casRegister(),
  seeds: 5000,
  calls: (value, below) => [
    value % 2 === 0
      ? read
      : ([
          { f: 'write', value: valueOf(value) },
          { f: 'write', value: valueOf(value) },
          { f: 'cas', value: [valueOf(value - 2 * below(3)), valueOf(value)] },
          { f: 'delete' },
        ][below(4)] as Call),
  ],
  resultOf(state: number | undefined, { f, value }) {
    if (f === 'cas' && (value as number[])[0] !== state) return { mismatch: true, untold: true };
    return f === 'read' ? valueResult(state) : {};
  },
});

const stock = completeModel<number>({
  keyed: true,
  init: () => 3,
  step(left, { f, value }, result) {
    if (f === 'restock') return legal(left + Number(value));
    const isEnough = f === 'take' && left >= Number(value);
    if (result !== undefined && result.value !== (f === 'take' ? isEnough : left))
      return illegal(() => `${left} were left`);
    return legal(isEnough ? left - Number(value) : left);
  },
});

const subjects: Readonly<Record<string, Subject>> = {
  'a register': register((value) => value),
  'a register with repeated values': register((value) => value % 3),
  'a counter': {
    model: counter(),
    calls: (value) => [read, { f: 'add', value }],
    resultOf: (state: number, { f }) => (f === 'read' ? { value: state } : {}),
  },
  'a list': {
    model: list(),
    calls: (value) => [read, { f: 'append', value }],
    resultOf: (state, { f }) => (f === 'read' ? { value: JSON.parse(list().describe(state)) } : {}),
  },
  'a queue': {
    model: queue(),
    calls: (value) => [{ f: 'dequeue' }, { f: 'enqueue', value }],
    resultOf: (state, { f }) => (f === 'dequeue' ? valueResult(JSON.parse(queue().describe(state))[0]) : {}),
  },
  'a map': {
    model: map(),
    seeds: 700,
    calls: (value, below) => [
      { f: 'read', value: ['a', 'b'] },
      { f: 'read', value: ['a', 'b'] },
      { f: 'write', value: below(2) === 0 ? { a: value } : { a: value, b: value } },
      { f: 'cas', value: { a: [value - 1 - below(2), value] } },
    ],
    resultOf(state, { f, value }) {
      const members = JSON.parse(map().describe(state)) as { a?: number };
      if (f !== 'cas' || (value as { a: number[] }).a[0] === members.a)
        return f === 'read' ? { value: members } : {};
      return { mismatch: true, value: members.a === undefined ? {} : { a: members.a } };
    },
  },
  'a custom model': {
    model: stock,
    calls: (_, below) => [read, { f: 'take', value: 1 + below(3) }, { f: 'restock', value: 1 + below(2) }],
    resultOf: (left: number, { f, value }) =>
      f === 'restock' ? {} : { value: f === 'take' ? left >= Number(value) : left },
  },
};

/** A store that sometimes executes an earlier call again, at any time, and sometimes loses a change. */
function buggyOperations({ model, calls, resultOf }: Subject, below: Below): readonly Operation[] {
  const operations: Operation[] = [];
  let state = model.init();
  const apply = (call: Call): void => {
    const step = model.step(state, call, undefined);
    if (step.ok) state = step.state;
  };
  for (let process = 0; process < 8; process++) {
    const earlier = operations[process - 1 - below(4)];
    if (earlier !== undefined && below(2) === 0) apply(earlier.call);
    const choices = calls(process + 1, below);
    const call = choices[below(choices.length)] as Call;
    const result = resultOf(state as never, call);
    if (below(12) > 0) apply(call);
    const invokedAt = 100 * (process - below(2)) - process;
    const completedAt = 100 * (process + below(2) * below(4)) + process + 10;
    const outcome = below(5) === 0 ? { completedAt: Infinity } : { result, completedAt };
    operations.push({ id: process, process, call, invokedAt, ...outcome });
  }
  return operations;
}

/** The calls whose copy, without a result and within the same interval, makes the operations linearizable. */
function explainingCalls(model: Model<unknown>, operations: readonly Operation[]): readonly number[] {
  const explains = (operation: Operation): boolean => {
    const { result: _, ...copy } = operation;
    return everyOrder(model, [...operations, copy]).linearizable;
  };
  return operations.filter(explains).map(({ id }) => id);
}

it.each(Object.entries(subjects))('%s', async (_, subject) => {
  const { model, seeds = 300 } = subject;
  const counts = { explained: 0, unexplained: 0 };
  for (let seed = 1; seed <= seeds; seed++) {
    const random = randomNumbers(seed);
    const history = historyOf(buggyOperations(subject, (limit) => Math.floor(random() * limit)));
    const [found] = (await check(history, model, budget({}), { threads: 0 })).counterexamples ?? [];
    if (found === undefined) continue;
    const expected = explainingCalls(model, history.readingFailures(model).operations());
    expect(expected.length === 0 ? [undefined] : expected, `seed ${seed}`).toContain(found.repeated);
    counts[expected.length === 0 ? 'unexplained' : 'explained']++;
  }
  expect(Math.min(counts.explained, counts.unexplained)).toBeGreaterThan(10);
});
