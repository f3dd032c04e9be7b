// Compares the algorithms for strings with every order of small histories. Failures name the seed.

import { describe, expect, it } from 'vitest';
import { budget } from '../../checker.ts';
import type { Operation } from '../../history/operation.ts';
import { decideKey } from '../../linearizability/portfolio.ts';
import { generalSearch } from '../../linearizability/search/general-search.ts';
import { prefix } from '../../linearizability/shrink/subhistories.ts';
import { subhistoryOf } from '../../linearizability/subhistory.ts';
import { everyOrder } from '../../linearizability/testing/brute-force.fixture.ts';
import {
  Dice,
  type ModelHistoryShape,
  randomModelHistory,
} from '../../linearizability/testing/random-model-history.fixture.ts';
import { failure, firstSeed } from '../../linearizability/testing/small-histories.fixture.ts';
import { findOrderError } from '../../linearizability/verify.ts';
import type { Model } from '../../model.ts';
import { sampleSize } from '../../sample-size.fixture.ts';
import { SearchCredit } from '../search-credit.ts';
import { kvAppend } from './kv-append-model.ts';
import { isRefuted } from './search/refute-window.ts';
import { stringSearch } from './search/string-search.ts';
import { StringSteps } from './search/string-steps.ts';
import { uniqueAppends } from './unique-appends.ts';

const limits = { budget: budget({}) };
const histories = sampleSize(200, 3_000, 200_000);

type ChooseValue = (dice: Dice, count: number) => string;

/** How clients choose what they write. The least share of histories that need no search comes second. */
const values: Record<string, readonly [ChooseValue, number]> = {
  unique: [(_, count) => `${count};`, 1],
  'unique, but parts of each other': [
    (_, count) => ['1', '2', '12', '21', '121', '11', '112'][count % 7]!,
    0.5,
  ],
  repeated: [(dice) => dice.pick(['a', 'b', 'c', 'ab', '']), 0.2],
};

function historyOf(dice: Dice, choose: ChooseValue, initial: string, shape: ModelHistoryShape): Operation[] {
  const states = [initial];
  const written = [initial];
  const wrongAnswers = [
    () => dice.pick(states),
    () => dice.pick(states) + dice.pick(written),
    () => dice.pick(written) + dice.pick(written),
    () => dice.pick(states).replace(dice.pick(written), ''),
  ];
  return randomModelHistory(
    {
      call() {
        const f = dice.pick(['get', 'get', 'get', 'append', 'append', 'append', 'put']);
        if (f === 'get') return { f };
        written.push(choose(dice, written.length));
        return { f, value: written.at(-1)! };
      },
      apply({ f, value }) {
        if (f === 'get') return { value: states.at(-1)! };
        states.push((f === 'put' ? '' : states.at(-1)!) + (value as string));
        return {};
      },
      anyAnswer: ({ f }) => (f === 'get' ? { value: dice.pick(wrongAnswers)() } : {}),
    },
    dice,
    shape,
  );
}

function* smallCases(name: string) {
  for (let seed = firstSeed; seed < firstSeed + histories; seed++) {
    const dice = new Dice(seed);
    const initial = dice.pick(['', '', 'a']);
    const shape = {
      operations: 4 + dice.below(4),
      processes: 1 + dice.below(4),
      crashed: dice.pick([0, 0.3]),
      wrong: 0.5,
    };
    yield { seed, model: kvAppend(initial), operations: historyOf(dice, values[name]![0], initial, shape) };
  }
}

describe.each(Object.keys(values))('with values that are %s', { timeout: 3_600_000 }, (name) => {
  it('the order that the gets show is right, for each prefix too', () => {
    const seen = { valid: 0, invalid: 0 };
    for (const { seed, model, operations } of smallCases(name)) {
      const subhistory = subhistoryOf(model, operations);
      if (!uniqueAppends.applies(subhistory)) continue;
      for (const { completedAt } of operations.filter(({ result }) => result !== undefined)) {
        const isValid = everyOrder(model, prefix(model, operations, completedAt)).linearizable;
        if (uniqueAppends.isInvalidAt?.(subhistory, completedAt) === isValid)
          throw failure(seed, `wrong at ${completedAt}`, operations);
      }
      const decision = uniqueAppends.decide(subhistory, limits);
      if (decision.validity === 'unknown') continue;
      if (everyOrder(model, operations).linearizable !== (decision.validity === 'valid'))
        throw failure(seed, `not ${decision.validity}`, operations);
      if (decision.validity === 'valid') expect(findOrderError(subhistory, decision.order)).toBeUndefined();
      seen[decision.validity]++;
    }
    expect(Math.min(seen.valid, seen.invalid)).toBeGreaterThan(histories / 10);
    expect(seen.valid + seen.invalid).toBeGreaterThanOrEqual(histories * values[name]![1]);
  });

  it('the search of the gets is right, also about the position of a violation', () => {
    for (const { seed, model, operations } of smallCases(name).take(sampleSize(150, 500, histories))) {
      const subhistory = subhistoryOf(model, operations);
      if (!stringSearch.applies(subhistory)) continue;
      const isValidAt = (end: number): boolean =>
        everyOrder(model, prefix(model, operations, end)).linearizable;
      const { decision } = decideKey(subhistory, limits, [stringSearch]);
      if (decision.validity === 'unknown' && operations.every(({ result }) => result !== undefined))
        throw failure(seed, 'undecided without crashes', operations);
      if (decision.validity === 'invalid' && (isValidAt(decision.by!) || !isValidAt(decision.reached! - 1)))
        throw failure(seed, `no violation from ${decision.reached} to ${decision.by}`, operations);
      const steps = new StringSteps(operations);
      const end = steps.gets.at(-1)?.completedAt ?? 0;
      for (const first of steps.gets.keys()) {
        const credit = new SearchCredit(operations.length, limits);
        if (isRefuted(steps, model.init(), { first, end }, credit) && isValidAt(end))
          throw failure(seed, `refuted from get ${first}`, operations);
      }
    }
  });

  it('merging the strings that no get tells apart changes no verdict, from any start', () => {
    for (const { seed, model: fromInitial, operations } of smallCases(name)) {
      for (const model of [fromInitial, fromInitial.fromAnyState?.()] as Model<unknown>[]) {
        const { decision } = decideKey(subhistoryOf(model, operations), limits, [generalSearch]);
        if (everyOrder(model, operations).linearizable !== (decision.validity === 'valid'))
          throw failure(seed, `not ${decision.validity}`, operations);
      }
    }
  });
});

it.each([
  ['the gets', uniqueAppends, 50],
  ['the search', generalSearch, 12],
])('%s give the order of many concurrent appends', (_, algorithm, processes) => {
  const operations = historyOf(new Dice(1), values['unique']![0], '', {
    operations: 500,
    processes,
    crashed: 0.01,
    wrong: 0,
  });
  const { decision } = decideKey(
    subhistoryOf(kvAppend(), operations),
    { ...limits, configurations: 200_000 },
    [algorithm],
  );
  expect(decision.validity).toBe('valid');
});

describe('a long history with repeated values and crashes', () => {
  const operations = historyOf(new Dice(1), (dice) => `${dice.below(3)}`, '', {
    operations: 1000,
    processes: 8,
    crashed: 0.02,
    wrong: 0,
  });
  const decide = (history: readonly Operation[]) => decideKey(subhistoryOf(kvAppend(), history), limits);

  it('is valid without the general search', () => {
    expect(decide(operations)).toMatchObject({ algorithm: 'string-search', decision: { validity: 'valid' } });
  });

  it('is refuted at a get that needs more appends than there were', () => {
    const row = operations.findIndex(
      ({ call, result }, i) => i > 800 && call.f === 'get' && result !== undefined,
    );
    const get = { ...operations[row]!, result: { value: '1'.repeat(30) } };
    expect(decide(operations.with(row, get))).toMatchObject({
      algorithm: 'string-search',
      decision: { validity: 'invalid', reached: get.completedAt, by: get.completedAt },
    });
  });
});
