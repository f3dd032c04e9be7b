// Compares the algorithms for counters with every order of small histories. Failures name the seed.

import { describe, expect, it } from 'vitest';
import { budget } from '../../checker.ts';
import type { Call, Operation, Result } from '../../history/operation.ts';
import type { Algorithm, Limits } from '../../linearizability/algorithm.ts';
import { decideKey } from '../../linearizability/portfolio.ts';
import { prefix } from '../../linearizability/shrink/subhistories.ts';
import { subhistoryOf } from '../../linearizability/subhistory.ts';
import { everyOrder } from '../../linearizability/testing/brute-force.fixture.ts';
import {
  Dice,
  type ModelHistoryShape,
  randomModelHistory,
} from '../../linearizability/testing/random-model-history.fixture.ts';
import { failure, firstSeed } from '../../linearizability/testing/small-histories.fixture.ts';
import { sampleSize } from '../../sample-size.fixture.ts';
import { counter } from './counter-model.ts';
import { impossibleCount } from './impossible-count.ts';
import { counterSearch } from './search/counter-search.ts';

const limits = { budget: budget({}) };
const histories = sampleSize(100, 300, 100_000);

const amounts: Record<string, readonly number[]> = {
  positive: [1, 2, 3, 5],
  negative: [-1, -2, -3, -5],
  mixed: [-4, -2, -1, 0, 1, 2, 3],
};

interface CounterShape extends ModelHistoryShape {
  readonly initial: number;
  /** The share of changes that return the count. */
  readonly returning: number;
}

function historyOf(dice: Dice, name: string, shape: CounterShape): Operation[] {
  let count = shape.initial;
  const resultOf = ({ f }: Call, value: number): Result =>
    f === 'read' || dice.chance(shape.returning) ? { value } : {};
  return randomModelHistory(
    {
      call: () => (dice.chance(0.4) ? { f: 'read' } : { f: 'add', value: dice.pick(amounts[name]!) }),
      apply: (call) => resultOf(call, (count += (call.value ?? 0) as number)),
      anyAnswer: (call) => resultOf(call, count + dice.below(7) - 3),
    },
    dice,
    shape,
  );
}

function* smallCases(name: string) {
  for (let seed = firstSeed; seed < firstSeed + histories; seed++) {
    const dice = new Dice(seed);
    const shape = {
      operations: 4 + dice.below(5),
      processes: 1 + dice.below(4),
      crashed: dice.pick([0, 0.3]),
      wrong: dice.pick([0, 0.3, 0.3]),
      initial: dice.pick([0, 0, 7, -2]),
      returning: dice.pick([0, 0, 0.5]),
    };
    yield { seed, model: counter(shape.initial), operations: historyOf(dice, name, shape) };
  }
}

function decide(operations: readonly Operation[], algorithm: Algorithm, own: Limits = limits) {
  return decideKey(subhistoryOf(counter(), operations), own, [algorithm]).decision;
}

/** One call after another. A number is a read, and a crashed add has no result. */
function sequence(
  ...calls: readonly (number | readonly [amount: number, outcome?: 'crashed'])[]
): Operation[] {
  return calls.map((call, i) => {
    const times = { id: 2 * i, process: i, invokedAt: 2 * i, completedAt: 2 * i + 1 };
    if (typeof call === 'number') return { ...times, call: { f: 'read' }, result: { value: call } };
    const add = { ...times, call: { f: 'add', value: call[0] } };
    return call[1] === 'crashed' ? { ...add, completedAt: Infinity } : { ...add, result: {} };
  });
}

describe.each(Object.keys(amounts))('with %s amounts', { timeout: 3_600_000 }, (name) => {
  it('most violations are refuted without a search, and no valid prefix is', () => {
    const seen = { invalid: 0, refuted: 0 };
    for (const { seed, model, operations } of smallCases(name)) {
      if (!everyOrder(model, operations).linearizable) seen.invalid++;
      const decision = impossibleCount.decide(subhistoryOf(model, operations), limits);
      if (decision.validity !== 'invalid') continue;
      seen.refuted++;
      if (everyOrder(model, prefix(model, operations, decision.by!)).linearizable)
        throw failure(seed, `valid at ${decision.by}`, operations);
    }
    expect(seen.refuted).toBeGreaterThan(Math.max(histories / 10, 0.6 * seen.invalid));
  });

  it('the search finds a legal order of each small history that has one', () => {
    for (const { seed, model, operations } of smallCases(name)) {
      const { decision } = decideKey(subhistoryOf(model, operations), limits, [counterSearch]);
      if (decision.validity !== (everyOrder(model, operations).linearizable ? 'valid' : 'unknown'))
        throw failure(seed, `not ${decision.validity}`, operations);
    }
  });

  it('the search orders a long history with crashes in linear work, and obeys its budget', () => {
    const shape = { operations: 1000, processes: 8, crashed: 0.02, wrong: 0, initial: 0, returning: 0 };
    const operations = historyOf(new Dice(1), name, shape);
    const decision = decide(operations, counterSearch);
    expect(decision.validity).toBe('valid');
    expect(decision.configurations).toBeLessThan(30 * operations.length);
    for (const algorithm of [impossibleCount, counterSearch])
      expect(decide(operations, algorithm, { budget: { giveUp: () => 'time' } })).toMatchObject({
        cause: 'time',
      });
  });
});

it.each([
  ['goes back', sequence([5, 'crashed'], 5, 0)],
  ['misses an add after a crashed one took effect', sequence([5, 'crashed'], 5, [2], 6)],
  ['needs a crashed add twice', sequence([5, 'crashed'], [-5, 'crashed'], 5, 0, 5)],
])('refutes a count within its bounds that %s', (_, operations) => {
  expect(decide(operations, impossibleCount)).toMatchObject({
    validity: 'invalid',
    by: operations.at(-1)!.completedAt,
  });
});

it('gives up on a hard subset sum after work that is linear in the history', () => {
  const adds = Array.from({ length: 40 }, (_, i) => [2000 + 2 * i * i, 'crashed'] as const);
  const decision = decide(sequence(...adds, 60_001), counterSearch);
  expect(decision).toMatchObject({ validity: 'unknown', cause: 'limit' });
  expect(decision.configurations).toBeLessThan(1000 * adds.length);
});

it('leaves sums that are rounded to the general search', () => {
  const subhistory = subhistoryOf(counter(), sequence([Number.MAX_SAFE_INTEGER], [2]));
  expect([impossibleCount, counterSearch].some((algorithm) => algorithm.applies(subhistory))).toBe(false);
});
