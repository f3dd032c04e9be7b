// Compares the checker with every possible order of small random histories. Failures name the seed.

import { describe, expect, it } from 'vitest';
import { budget } from '../checker.ts';
import type { Operation } from '../history/operation.ts';
import type { Algorithm } from '../linearizability/algorithm.ts';
import { check } from '../linearizability/check.ts';
import { withoutRepetitions } from '../linearizability/partition.ts';
import { algorithmsFor, decideKey } from '../linearizability/portfolio.ts';
import { prefix, removable } from '../linearizability/shrink/subhistories.ts';
import { type Subhistory, subhistoryOf } from '../linearizability/subhistory.ts';
import { everyOrder, hasSomeOrder } from '../linearizability/testing/brute-force.fixture.ts';
import { historyOf } from '../linearizability/testing/history-script.fixture.ts';
import { Dice, randomModelHistory } from '../linearizability/testing/random-model-history.fixture.ts';
import { simulatedObjects } from '../linearizability/testing/simulated-objects.fixture.ts';
import { depthFirstAlone } from '../linearizability/testing/single-searches.fixture.ts';
import { failure, smallHistory, withoutMoves } from '../linearizability/testing/small-histories.fixture.ts';
import { findOrderError } from '../linearizability/verify.ts';
import type { Model } from '../model.ts';
import { models } from '../objects/registry.ts';

const firstSeed = Number(process.env['FAULTLINE_TEST_SEED'] ?? 70_000_000);
const times = process.env['FAULTLINE_LONG'] === '1' ? 50 : 1;
const unlimited = budget({});

interface Case {
  readonly seed: number;
  readonly model: Model<unknown>;
  readonly operations: readonly Operation[];
}

/** Histories of registers with many different shapes, and some of every other object. */
function* cases(registers: number, others: number): Generator<Case> {
  for (let seed = firstSeed; seed < firstSeed + registers * times; seed++)
    yield { seed, ...smallHistory(seed, 7) };
  for (const { name, make } of models) {
    for (let seed = firstSeed; seed < firstSeed + others * times; seed++) {
      const dice = new Dice(seed);
      const object = simulatedObjects[name]?.(dice);
      if (object === undefined) throw new Error(`no object ${name}`);
      const operations = randomModelHistory(object, dice, {
        operations: 3 + dice.below(4),
        processes: 2 + dice.below(4),
        crashed: dice.chance(0.4) ? 0 : dice.random() * 0.4,
        wrong: dice.chance(0.3) ? 0 : dice.random() * 0.6,
      });
      yield { seed, model: make(), operations };
    }
  }
}

/** What is wrong with the decision: the verdict, the order, or the position of the earliest violation. */
function decisionError(subhistory: Subhistory<unknown>, algorithm: Algorithm): string | undefined {
  const { model } = subhistory;
  const operations = subhistory.operations();
  const decision = algorithm.decide(subhistory, { budget: unlimited });
  if (decision.validity === 'unknown') return undefined;
  const expected = everyOrder(model, operations).linearizable ? 'valid' : 'invalid';
  if (decision.validity !== expected) return `${decision.validity}, but it is ${expected}`;
  if (decision.validity === 'valid') return findOrderError(subhistory, decision.order);
  const ends = operations.flatMap(({ completedAt }) => (completedAt === Infinity ? [] : [completedAt]));
  const bad = ends.filter((at) => algorithm.isInvalidAt?.(subhistory, at) ?? true);
  if (bad.some((at) => algorithm.isInvalidAt?.(subhistory, at) === undefined)) return undefined;
  const isEarly = everyOrder(model, prefix(model, operations, Math.min(...bad))).linearizable;
  return isEarly ? 'reported before it was violated' : undefined;
}

/** The definition of a linearization, implemented as directly as possible. */
function isLinearization({ model, operations }: Case, order: readonly number[]): boolean {
  const rows = new Set(order);
  if (rows.size < order.length || order.some((row) => operations[row] === undefined)) return false;
  if (operations.some(({ result }, row) => result !== undefined && !rows.has(row))) return false;
  const placed = order.map((row) => operations[row] as Operation);
  const isLate = ({ invokedAt }: Operation, place: number): boolean =>
    placed.slice(place + 1).some(({ completedAt }) => completedAt < invokedAt);
  if (placed.some(isLate)) return false;
  let state = model.init();
  return placed.every(({ call, result }) => {
    const step = model.step(state, call, result);
    if (step.ok) state = step.state;
    return step.ok;
  });
}

function changedOrders({ seed, operations }: Case, right: readonly number[]): number[][] {
  const dice = new Dice(seed);
  const [i, j] = [dice.below(right.length), dice.below(right.length)];
  const swapped = [...right];
  [swapped[i], swapped[j]] = [right[j] as number, right[i] as number];
  return [
    [...right],
    swapped,
    right.toSpliced(i, 1),
    right.toSpliced(i, 0, right[j] ?? 0),
    right.toSpliced(i, 0, operations.length),
    right.toSpliced(i, 0, -1),
    [...right, ...operations.map((_, row) => row).filter((row) => !right.includes(row))],
  ];
}

describe(`compared with every order, seeds from ${firstSeed}`, { timeout: 3_600_000 }, () => {
  it('each algorithm is right', () => {
    for (const { seed, model, operations } of cases(2_500, 300)) {
      for (const one of model.move === undefined ? [model] : [model, withoutMoves(model)]) {
        const subhistory = subhistoryOf(one, operations);
        for (const algorithm of [...algorithmsFor(subhistory.model), depthFirstAlone]) {
          const error = algorithm.applies(subhistory) ? decisionError(subhistory, algorithm) : undefined;
          if (error !== undefined)
            throw failure(seed, `${algorithm.name}, ${model.name}: ${error}`, operations);
        }
      }
    }
  });

  it('a complete check is right, and its counterexamples have no order', async () => {
    for (const { seed, model, operations } of cases(1_000, 60)) {
      const { validity, counterexamples = [] } = await check(historyOf(operations), model, unlimited);
      // A complete check also decides whether results merely echo the arguments.
      const expected = everyOrder(model, withoutRepetitions(model, operations)).linearizable
        ? 'valid'
        : 'invalid';
      const isSomethingDone = operations.some(
        ({ result }) => result !== undefined && result.mismatch !== true,
      );
      if (validity !== expected && (isSomethingDone || validity !== 'unknown'))
        throw failure(seed, `${model.name}: ${validity}, but it is ${expected}`, operations);
      for (const { operations: shown, initial, among } of counterexamples) {
        if (among === undefined && hasSomeOrder(model, shown, initial === undefined ? 'any' : 'initial'))
          throw failure(seed, `${model.name}: the counterexample has an order`, shown);
      }
    }
  });

  it('the verifier accepts the right orders only', () => {
    let wrong = 0;
    for (const one of cases(1_000, 60)) {
      const subhistory = subhistoryOf(one.model, one.operations);
      const { decision } = decideKey(subhistory, { budget: unlimited });
      if (decision.validity !== 'valid') continue;
      for (const order of changedOrders(one, Array.from(decision.order))) {
        const isRight = isLinearization(one, order);
        if (!isRight) wrong += 1;
        if ((findOrderError(subhistory, order) === undefined) !== isRight)
          throw failure(one.seed, `${one.model.name}: the order ${order.join()}`, one.operations);
      }
    }
    expect(wrong).toBeGreaterThan(1_000);
  });

  it('a history stays linearizable when the steps of shrinking leave out operations', () => {
    for (const { seed, model, operations } of cases(1_000, 60)) {
      if (!everyOrder(model, operations).linearizable) continue;
      const gone = new Set(
        removable(model, operations)
          .filter((_, i) => i % 2 === seed % 2)
          .flatMap((unit) => [...unit]),
      );
      const rest = operations.filter(({ id }) => !gone.has(id));
      const begin = prefix(model, operations, operations[seed % operations.length]?.invokedAt ?? 0);
      for (const some of [rest, begin])
        if (!everyOrder(model, some).linearizable) throw failure(seed, `${model.name}, shrunk`, some);
    }
  });
});
