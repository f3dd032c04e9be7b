// Compares the portfolio with every order of random small histories, for each model. Failures name the seed.

import { describe, expect, it } from 'vitest';
import { budget } from '../checker.ts';
import type { Operation } from '../history/operation.ts';
import { partitionOperations } from '../linearizability/partition.ts';
import { decideKey } from '../linearizability/portfolio.ts';
import { subhistoryOf } from '../linearizability/subhistory.ts';
import { everyOrder } from '../linearizability/testing/brute-force.fixture.ts';
import { everySubset } from '../linearizability/testing/every-subset.fixture.ts';
import {
  Dice,
  type ModelHistoryShape,
  randomModelHistory,
} from '../linearizability/testing/random-model-history.fixture.ts';
import { simulatedObjects } from '../linearizability/testing/simulated-objects.fixture.ts';
import { failure } from '../linearizability/testing/small-histories.fixture.ts';
import type { Model } from '../model.ts';
import { models } from './registry.ts';

const firstSeed = Number(process.env['FAULTLINE_TEST_SEED'] ?? 60_000_000);
/** Number of histories for each model. */
const histories = process.env['FAULTLINE_LONG'] === '1' ? 1_000_000 : 1_500;
const limits = { budget: budget({}) };
const timeout = 3_600_000;

/** Mostly three to six operations, which take little time. One history in ten has seven or eight. */
function shapeFrom(dice: Dice): ModelHistoryShape {
  return {
    operations: dice.chance(0.1) ? 7 + dice.below(2) : 3 + dice.below(4),
    processes: 2 + dice.below(4),
    crashed: dice.chance(0.4) ? 0 : dice.random() * 0.4,
    wrong: dice.chance(0.15) ? 0 : 0.1 + dice.random() * 0.7,
  };
}

function drawn(name: string, seed: number): Operation[] {
  const dice = new Dice(seed);
  const object = simulatedObjects[name]?.(dice);
  if (object === undefined) throw new Error(`no object ${name}`);
  return randomModelHistory(object, dice, shapeFrom(dice));
}

/** Counts the histories by verdict. Throws with the seed if `isValid` disagrees with the search over every order. */
function agreement(
  name: string,
  model: Model<unknown>,
  count: number,
  isValid: (operations: readonly Operation[]) => boolean,
): { valid: number; invalid: number } {
  const seen = { valid: 0, invalid: 0 };
  for (let seed = firstSeed; seed < firstSeed + count; seed++) {
    const operations = drawn(name, seed);
    const expected = everyOrder(model, operations).linearizable;
    if (isValid(operations) !== expected) {
      throw failure(seed, `not ${expected ? 'valid' : 'invalid'}, which every order says`, operations);
    }
    seen[expected ? 'valid' : 'invalid']++;
  }
  return seen;
}

describe.each(models.map(({ name, make }) => [name, make()] as const))(
  'on histories of a %s',
  (name, model) => {
    it('the portfolio agrees with every order', { timeout }, () => {
      const seen = agreement(name, model, histories, (operations) => {
        const { validity } = decideKey(subhistoryOf(model, operations), limits).decision;
        if (validity === 'unknown') throw new Error('undecided');
        return validity === 'valid';
      });
      expect(seen.valid).toBeGreaterThan(histories * 0.2);
      expect(seen.invalid).toBeGreaterThan(histories * 0.2);
    });

    it('both reference searches agree', { timeout }, () => {
      agreement(name, model, histories / 20, (operations) => everySubset(model, operations));
    });

    it('results of a simulated object are legal, also in longer histories', { timeout }, () => {
      for (let seed = firstSeed; seed < firstSeed + 20; seed++) {
        const dice = new Dice(seed);
        const object = simulatedObjects[name]?.(dice);
        if (object === undefined) throw new Error(name);
        const shape = { operations: 20, processes: 4, crashed: 0.03, wrong: 0 };
        const operations = randomModelHistory(object, dice, shape);
        const { decision } = decideKey(subhistoryOf(model, operations), limits);
        if (decision.validity !== 'valid') throw failure(seed, decision.validity, operations);
      }
    });
  },
);

describe.each(models.filter(({ make }) => make().parts !== undefined))(
  'a history of a $name split into independent parts',
  ({ name, make }) => {
    it('is linearizable exactly if each part is', { timeout }, () => {
      const model = make();
      let several = 0;
      agreement(name, model, histories / 4, (operations) => {
        const whole = partitionOperations(operations, model);
        if ('refusal' in whole) throw new Error(whole.refusal);
        if (whole.subhistories.length > 1) several++;
        return whole.subhistories.every(
          (subhistory) => everyOrder(model, subhistory.operations()).linearizable,
        );
      });
      expect(several).toBeGreaterThan(histories / 20);
    });
  },
);
