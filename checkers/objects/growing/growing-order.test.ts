import { expect, it } from 'vitest';
import { budget } from '../../checker.ts';
import type { Operation } from '../../history/operation.ts';
import { shrink } from '../../linearizability/shrink/shrink.ts';
import { prefix } from '../../linearizability/shrink/subhistories.ts';
import { subhistoryOf } from '../../linearizability/subhistory.ts';
import { everyOrder, hasSomeOrder } from '../../linearizability/testing/brute-force.fixture.ts';
import { Dice, randomModelHistory } from '../../linearizability/testing/random-model-history.fixture.ts';
import { failure, firstSeed } from '../../linearizability/testing/small-histories.fixture.ts';
import type { Model } from '../../model.ts';
import { sampleSize } from '../../sample-size.fixture.ts';
import { list } from '../list/list-model.ts';
import { set } from '../set/set-model.ts';
import type { Put } from './calls.ts';
import { growingOrder } from './growing-order.ts';

const algorithm = growingOrder('append-only-list', 'append');
const operation = (id: number, f: string, value: unknown, from: number, to: number) => ({
  id,
  process: id,
  call: f === 'read' ? { f } : { f, value: value as number },
  result: { value: value as number },
  invokedAt: from,
  completedAt: to,
});
const validityOf = (...operations: readonly ReturnType<typeof operation>[]) =>
  algorithm.decide(subhistoryOf(list(), operations), { budget: budget({}) }).validity;

it('puts confirmed appends that no read has after the longest read', () => {
  const concurrent = [operation(0, 'append', 1, 0, 9), operation(1, 'append', 2, 1, 8)];
  expect(validityOf(...concurrent, operation(2, 'read', [2], 2, 7))).toBe('valid');
});

it('gives repeated values their places in the longest read', () => {
  const appends = [7, 8, 7].map((value, i) => operation(i, 'append', value, 2 * i, 2 * i + 1));
  expect(validityOf(...appends, operation(3, 'read', [7, 8, 7], 6, 7))).toBe('valid');
});

it('orders the elements that one read of a set shows first by their invocations', () => {
  const adds = [9, 10].map((value, i) => operation(i, 'add', value, 2 * i, 2 * i + 1));
  const subhistory = subhistoryOf(set(), [...adds, operation(2, 'read', [10, 9], 4, 5)]);
  expect(growingOrder('growing-set', 'add').decide(subhistory, { budget: budget({}) }).validity).toBe(
    'valid',
  );
});

/** A wrong read drops, swaps, repeats or invents values. */
function randomGrowing(seed: number, put: Put): Operation[] {
  const dice = new Dice(seed);
  const values: number[] = [];
  let last = 0;
  return randomModelHistory(
    {
      call: () => (dice.chance(0.5) ? { f: 'read' } : { f: put, value: ++last }),
      apply: ({ f, value }) => (f === 'read' ? { value: [...values] } : (values.push(value as number), {})),
      anyAnswer({ f }) {
        if (f !== 'read') return {};
        const extra = dice.chance(0.5) ? [1 + dice.below(last + 1)] : [];
        return { value: values.toSpliced(dice.below(values.length + 1), dice.below(2), ...extra) };
      },
    },
    dice,
    { operations: 7, processes: 4, crashed: 0.15, wrong: 0.4 },
  );
}

it.each<[Put, Model<unknown>]>([
  ['add', set()],
  ['append', list()],
])('decides every prefix of a history with unique values of %s as brute force does', (put, model) => {
  const growing = growingOrder('growing', put);
  const histories = sampleSize(300, 1_500);
  let invalid = 0;
  for (let seed = firstSeed; seed < firstSeed + histories; seed++) {
    const operations = randomGrowing(seed, put);
    const subhistory = subhistoryOf(model, operations);
    for (const { completedAt: end } of operations.filter(({ result }) => result !== undefined)) {
      if (
        growing.isInvalidAt?.(subhistory, end) ===
        everyOrder(model, prefix(model, operations, end)).linearizable
      )
        throw failure(seed, `wrong at ${end}`, operations);
    }
    const decision = growing.decide(subhistory, { budget: budget({}) });
    expect(decision.validity).toBe(everyOrder(model, operations).linearizable ? 'valid' : 'invalid');
    if (decision.validity !== 'invalid') continue;
    invalid++;
    const proof = shrink(subhistory, decision, budget({}));
    if (hasSomeOrder(model, proof.operations, proof.start))
      throw failure(seed, 'the proof has an order', operations);
  }
  expect(Math.min(invalid, histories - invalid)).toBeGreaterThan(histories / 5);
});
