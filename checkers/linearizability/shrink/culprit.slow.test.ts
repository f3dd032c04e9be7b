// The culprit of a counterexample is one of its operations, and the history before its completion has a legal order.

import { expect, it } from 'vitest';
import { budget } from '../../checker.ts';
import type { Operation } from '../../history/operation.ts';
import type { Model } from '../../model.ts';
import { models } from '../../objects/registry.ts';
import { check } from '../check.ts';
import { withoutRepetitions } from '../partition.ts';
import { generalSearch } from '../search/general-search.ts';
import { subhistoryOf } from '../subhistory.ts';
import { historyOf } from '../testing/history-script.fixture.ts';
import { Dice, randomModelHistory } from '../testing/random-model-history.fixture.ts';
import { simulatedObjects } from '../testing/simulated-objects.fixture.ts';

const firstSeed = Number(process.env['FAULTLINE_TEST_SEED'] ?? 70_000_000);
const histories = process.env['FAULTLINE_LONG'] === '1' ? 20_000 : 50;
const limits = { budget: budget({}) };

/** The history as known at this position: operations that are still open can have any result. */
function until(operations: readonly Operation[], end: number): Operation[] {
  return operations
    .filter(({ invokedAt }) => invokedAt <= end)
    .map((operation) => {
      if (operation.completedAt <= end) return operation;
      const { result: _, ...open } = operation;
      return { ...open, completedAt: Infinity };
    });
}

function isGood(model: Model<unknown>, operations: readonly Operation[]): boolean {
  return generalSearch.decide(subhistoryOf(model, operations), limits).validity === 'valid';
}

it.each(models.map(({ name, make }) => ({ name, make })))('$name', { timeout: 600_000 }, async (entry) => {
  let invalid = 0;
  for (let seed = firstSeed; seed < firstSeed + histories; seed++) {
    const model = entry.make();
    const dice = new Dice(seed);
    const object = simulatedObjects[entry.name]?.(dice);
    if (object === undefined) throw new Error(`no object ${entry.name}`);
    const shape = {
      operations: 14,
      processes: 2 + dice.below(3),
      crashed: dice.random() * 0.3,
      wrong: 0.15,
    };
    const history = historyOf(randomModelHistory(object, dice, shape));
    const { counterexamples = [] } = await check(history, model, limits.budget);
    if (counterexamples.length === 0) continue;
    invalid++;
    for (const { operations, culprit } of counterexamples) {
      expect(
        operations.map(({ id }) => id),
        `seed ${seed}`,
      ).toContain(culprit);
    }
    // Reads the whole history in the same way as the checker, even if the checker only checks a part of it.
    const all = withoutRepetitions(model, history.readingFailures(model).operations());
    const ends = counterexamples.map(({ culprit }) => all.find(({ id }) => id === culprit)?.completedAt ?? 0);
    // A lost write is shown in place of an earlier, lesser violation of its key. No order may be left once its culprit has ended.
    const isLoss = counterexamples.some(({ shape }) => shape === 'lost-write');
    const end = isLoss ? Math.max(...ends) : Math.min(...ends) - 1;
    expect(isGood(model, until(all, end)), `seed ${seed}`).toBe(!isLoss);
  }
  expect(invalid).toBeGreaterThan(histories / 10);
});
