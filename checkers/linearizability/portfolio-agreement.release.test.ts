// Compares all algorithms of the portfolio on histories that are too long for brute force. Failures name the seed.

import { describe, expect, it } from 'vitest';
import { budget } from '../checker.ts';
import type { Operation } from '../history/operation.ts';
import type { Model } from '../model.ts';
import { models } from '../objects/registry.ts';
import { algorithmsFor } from './portfolio.ts';
import { subhistoryOf } from './subhistory.ts';
import { Dice, randomModelHistory } from './testing/random-model-history.fixture.ts';
import { simulatedObjects } from './testing/simulated-objects.fixture.ts';
import { depthFirstAlone, layeredAlone } from './testing/single-searches.fixture.ts';
import { failure, withoutMoves } from './testing/small-histories.fixture.ts';
import { findOrderError } from './verify.ts';

const firstSeed = Number(process.env['FAULTLINE_TEST_SEED'] ?? 95_000_000);
/** Number of histories for each model. */
const histories = process.env['FAULTLINE_LONG'] === '1' ? 5_000 : 60;
const limits = { budget: budget({}), configurations: 100_000 };

type Verdict = 'valid' | 'invalid';

/** The verdict of each algorithm that decides. Models with moves are also checked without them. */
function verdictsOn(model: Model<unknown>, operations: readonly Operation[]): Map<string, Verdict> {
  const verdicts = new Map<string, Verdict>();
  for (const one of model.move === undefined ? [model] : [model, withoutMoves(model)]) {
    const subhistory = subhistoryOf(one, operations);
    for (const algorithm of [...algorithmsFor(subhistory.model), depthFirstAlone, layeredAlone]) {
      if (!algorithm.applies(subhistory)) continue;
      const decision = algorithm.decide(subhistory, limits);
      if (decision.validity === 'unknown') continue;
      const name = one === model ? algorithm.name : `${algorithm.name} without moves`;
      const fault = decision.validity === 'valid' ? findOrderError(subhistory, decision.order) : undefined;
      if (fault !== undefined) throw new Error(`${name} produced an invalid order: ${fault}`);
      verdicts.set(name, decision.validity);
    }
  }
  return verdicts;
}

describe.each(models)('on long histories of a $name', ({ name, make }) => {
  it('all decisions agree, and histories of a correct object are valid', { timeout: 3_600_000 }, () => {
    let compared = 0;
    let invalid = 0;
    for (let seed = firstSeed; seed < firstSeed + histories; seed++) {
      const dice = new Dice(seed);
      const object = simulatedObjects[name]?.(dice);
      if (object === undefined) throw new Error(`no object ${name}`);
      const size = 20 + dice.below(180);
      const wrong = dice.chance(0.5) ? 0 : 2 / size;
      const crashed = dice.chance(0.5) ? 0 : dice.random() * 0.1;
      const shape = { operations: size, processes: 2 + dice.below(6), crashed, wrong };
      const operations = randomModelHistory(object, dice, shape);
      // A model of sequences keeps all of its states, so a shared one would fill the heap.
      const verdicts = verdictsOn(make(), operations);
      const kinds = new Set(verdicts.values());
      if (wrong === 0) kinds.add('valid');
      if (kinds.size > 1) throw failure(seed, JSON.stringify([...verdicts]), operations);
      if (verdicts.size > 1) compared++;
      if (kinds.has('invalid')) invalid++;
    }
    expect(compared).toBeGreaterThan(histories / 4);
    expect(invalid).toBeGreaterThan(histories / 20);
  });
});
