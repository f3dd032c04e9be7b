// Counterexamples that start in the middle of a history, in any state.

import { describe, expect, it } from 'vitest';
import { budget } from '../checker.ts';
import { models } from '../objects/registry.ts';
import { fromAnyState } from './any-state.ts';
import { decideKey } from './portfolio.ts';
import { shrink } from './shrink/shrink.ts';
import { suffix } from './shrink/subhistories.ts';
import { subhistoryOf } from './subhistory.ts';
import { everyOrder, hasSomeOrder } from './testing/brute-force.fixture.ts';
import { Dice, randomModelHistory } from './testing/random-model-history.fixture.ts';
import { simulatedObjects } from './testing/simulated-objects.fixture.ts';
import { failure } from './testing/small-histories.fixture.ts';

const firstSeed = Number(process.env['FAULTLINE_TEST_SEED'] ?? 80_000_000);
const histories = process.env['FAULTLINE_LONG'] === '1' ? 300_000 : 3_000;
const limits = { budget: budget({}), configurations: 1_000_000 };

const cases = models
  .map(({ name, make }) => ({ name, model: make(), object: simulatedObjects[name] }))
  .filter(({ model }) => fromAnyState(model) !== undefined);

describe.each(cases)('a $name in an unknown state', ({ name, model, object }) => {
  const drawn = (seed: number, operations: number, wrong: number) => {
    const dice = new Dice(seed);
    if (object === undefined) throw new Error(`no object ${name}`);
    const crashed = wrong > 0 || dice.chance(0.4) ? 0 : dice.random() * 0.3;
    const shape = { operations, processes: 2 + dice.below(3), crashed, wrong };
    return { dice, history: randomModelHistory(object(dice), dice, shape) };
  };

  it('allows every suffix of a linearizable history', { timeout: 3_600_000 }, () => {
    let cut = 0;
    for (let seed = firstSeed; seed < firstSeed + histories; seed++) {
      const { dice, history } = drawn(seed, 8, 0);
      const rest = suffix(model, history, dice.below(12));
      if (rest.length < history.length) cut++;
      if (!hasSomeOrder(model, rest, 'any')) throw failure(seed, 'no order from any state', rest);
    }
    expect(cut).toBeGreaterThan(histories / 2);
  });

  it('reduces a wrong result in a long history to a few operations', { timeout: 120_000 }, () => {
    const sizes: number[] = [];
    for (let seed = firstSeed; sizes.length < 15; seed++) {
      const { history } = drawn(seed, 300, 1 / 200);
      const subhistory = subhistoryOf(model, history);
      const { decision } = decideKey(subhistory, limits);
      if (decision.validity !== 'invalid') continue;
      const { operations, start, culprit } = shrink(subhistory, decision, limits.budget);
      expect(operations, `seed ${seed}`).toContain(culprit);
      if (operations.length <= 8 && start === 'initial') {
        expect(everyOrder(model, operations).linearizable, `seed ${seed}`).toBe(false);
      }
      sizes.push(operations.length);
    }
    sizes.sort((a, b) => a - b);
    expect(sizes[7]).toBeLessThanOrEqual(8);
  });
});

it.each(cases.filter(({ model }) => model.move !== undefined))(
  'the search from an unknown state of a $name agrees with brute force',
  { timeout: 3_600_000 },
  ({ name, model, object }) => {
    const any = fromAnyState(model);
    if (object === undefined || any === undefined) throw new Error(`no object ${name}`);
    for (let seed = firstSeed; seed < firstSeed + histories; seed++) {
      const dice = new Dice(seed);
      const shape = { operations: 3 + dice.below(3), processes: 3, crashed: 0.35, wrong: 0.5 };
      const operations = randomModelHistory(object(dice), dice, shape);
      const { validity } = decideKey(subhistoryOf(any, operations), limits).decision;
      const expected = hasSomeOrder(model, operations, 'any') ? 'valid' : 'invalid';
      if (validity !== expected) throw failure(seed, `${validity}, but it is ${expected}`, operations);
    }
  },
);
