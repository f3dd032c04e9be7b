// Shrinking with too little time.

import { describe, expect, it } from 'vitest';
import { type Budget, budget } from '../../checker.ts';
import type { Operation } from '../../history/operation.ts';
import { casRegister } from '../../objects/register/cas-register-model.ts';
import type { Invalid } from '../algorithm.ts';
import { explain } from '../explain/explain.ts';
import { decideKey } from '../portfolio.ts';
import { subhistoryOf } from '../subhistory.ts';
import { historyOf } from '../testing/history-script.fixture.ts';
import { randomHistory } from '../testing/random-history.fixture.ts';
import { type Shrunk, shrink } from './shrink.ts';
import { prefix } from './subhistories.ts';

const firstSeed = Number(process.env['FAULTLINE_TEST_SEED'] ?? 61_000_000);
const model = casRegister();
/** Repeated values and crashed writes lead to many orders, and to violations that involve many operations. */
const shape = {
  operations: 2000,
  processes: 12,
  values: 8,
  writes: 0.5,
  cas: 0.1,
  crashed: 0.02,
  wrong: 0.02,
};

function badHistories(count: number): { seed: number; operations: Operation[]; decision: Invalid }[] {
  const found = [];
  for (let seed = firstSeed; found.length < count; seed++) {
    const operations = randomHistory(seed, shape);
    const { decision } = decideKey(subhistoryOf(model, operations), { budget: budget({}) });
    if (decision.validity === 'invalid') found.push({ seed, operations, decision });
  }
  return found;
}

const histories = badHistories(8);

/** A budget that allows this many checks. `inVain` returns the number of checks after that. */
function timeFor(questions: number): Budget & { readonly inVain: () => number } {
  let asked = 0;
  return {
    giveUp: () => (++asked > questions ? 'time' : undefined),
    inVain: () => asked - questions,
  };
}

/** The operations that the counterexample represents. */
function proven(operations: readonly Operation[], { refusals, culprit, ...few }: Shrunk): Operation[] {
  return refusals === undefined ? [...few.operations] : prefix(model, operations, culprit.completedAt);
}

describe.each([0, 10, 100])('with time for %i budget checks', (questions) => {
  it('ends soon, with operations that have no legal order', { timeout: 120_000 }, () => {
    for (const { seed, operations, decision } of histories) {
      const time = timeFor(questions);
      const shrunk = shrink(subhistoryOf(model, operations), decision, time);
      expect(time.inVain(), `seed ${seed}`).toBeLessThan(100);
      const left = subhistoryOf(model, proven(operations, shrunk));
      expect(decideKey(left, { budget: budget({}) }).decision.validity, `seed ${seed}`).toBe('invalid');
    }
  });

  it('shows a bounded number of operations', () => {
    for (const { seed, operations, decision } of histories) {
      const shrunk = shrink(subhistoryOf(model, operations), decision, timeFor(questions));
      const history = historyOf(operations);
      const found = explain({
        history,
        model,
        key: undefined,
        all: operations,
        size: operations.length,
        shrunk,
      });
      expect(found.operations.length, `seed ${seed}`).toBeLessThanOrEqual(64);
      expect(found.deadEnds.length, `seed ${seed}`).toBeGreaterThan(0);
    }
  });
});

it('a value that was never written is found even in a hard history with little time', () => {
  for (let seed = firstSeed; seed < firstSeed + 5; seed++) {
    const operations = randomHistory(seed, { ...shape, wrong: 0 });
    const row = operations.findIndex(({ id, call, result }) => id > 1000 && call.f === 'read' && result);
    const culprit = { ...(operations[row] as Operation), result: { value: 'never written' } };
    operations[row] = culprit;
    const { decision } = decideKey(subhistoryOf(model, operations), { budget: budget({}) });
    if (decision.validity !== 'invalid') throw new Error(`seed ${seed}: ${decision.validity}`);
    const shrunk = shrink(subhistoryOf(model, operations), decision, timeFor(0));
    expect(shrunk, `seed ${seed}`).toMatchObject({ shape: 'never-written', operations: [culprit] });
  }
});
