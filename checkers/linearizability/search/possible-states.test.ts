import { expect, it } from 'vitest';
import { budget, withMaxPolls } from '../../checker.ts';
import { check } from '../../custom-model/check-custom.ts';
import { type CustomModel, completeModel } from '../../custom-model/complete-model.ts';
import type { Operation } from '../../history/operation.ts';
import { illegal, legal } from '../../model.ts';
import { models } from '../../objects/registry.ts';
import { sampleSize } from '../../sample-size.fixture.ts';
import { subhistoryOf } from '../subhistory.ts';
import { everyOrder } from '../testing/brute-force.fixture.ts';
import { historyOf } from '../testing/history-script.fixture.ts';
import { Dice, randomModelHistory } from '../testing/random-model-history.fixture.ts';
import { simulatedObjects } from '../testing/simulated-objects.fixture.ts';
import { failure, firstSeed } from '../testing/small-histories.fixture.ts';
import { Effort } from './effort.ts';
import { generalSearch } from './general-search.ts';
import { PossibleStates } from './possible-states.ts';
import { timelineOf } from './timeline.ts';

it.each(['cas-register', 'map', 'mutex', 'set'])(
  'refutes many invalid histories of a %s, and no others',
  (name) => {
    const model = models.find((entry) => entry.name === name)!.make();
    const counts = { invalid: 0, refuted: 0 };
    for (let seed = firstSeed; seed < firstSeed + sampleSize(200, 1_000); seed++) {
      const dice = new Dice(seed);
      const shape = { operations: 8, processes: 3, crashed: 0.15, wrong: 0.2 };
      const operations = randomModelHistory(simulatedObjects[name]!(dice), dice, shape);
      const timeline = timelineOf(subhistoryOf(model, operations));
      const states = new PossibleStates(model, timeline, new Effort(budget({}), Infinity));
      const isRefuted = states.refutes(timeline.events.length - 1);
      const isValid = everyOrder(model, operations).linearizable;
      if (isValid && isRefuted) throw failure(seed, 'refuted, but valid', operations);
      counts.invalid += Number(!isValid);
      counts.refuted += Number(isRefuted);
    }
    expect(counts.refuted).toBeGreaterThan(Math.max(10, counts.invalid / 3));
  },
);

const register: CustomModel<unknown> = {
  keyed: true,
  init: () => 0,
  step(state, { f, value }, result) {
    if (f === 'write') return legal(value);
    return result === undefined || result.value === state
      ? legal(state)
      : illegal(() => 'it held another value');
  },
};

/** 500 operations, of which about 25 are writes that timed out. The last read returns an early value. */
function withTimeouts(): Operation[] {
  const dice = new Dice(1);
  let [state, last] = [0, 0];
  const operations = randomModelHistory(
    {
      call: () => (dice.chance(0.5) ? { f: 'read' } : { f: 'write', value: ++last }),
      apply: ({ f, value }) => (f === 'read' ? { value: state } : ((state = value as number), {})),
      anyAnswer: () => ({}),
    },
    dice,
    { operations: 500, processes: 5, crashed: 0.1, wrong: 0 },
  );
  const early = operations.find(({ call, result }) => call.f === 'write' && result !== undefined);
  const row = operations.findLastIndex(({ call, result }) => call.f === 'read' && result !== undefined);
  return operations.with(row, { ...operations[row]!, result: { value: early!.call.value! } });
}

it('convicts a stale read among timeouts with few steps of a custom model', async () => {
  const result = await check(historyOf(withTimeouts()), register, withMaxPolls(2000, budget({})));
  expect(result.validity).toBe('invalid');
});

it('says how far the search got if the budget ends it', async () => {
  const result = await check(historyOf(withTimeouts()), register, withMaxPolls(100, budget({})));
  expect(result.summary).toMatch(
    /^the search ran out of time; an order exists for the first \d+ of 500 operations, but none was found past operation \d+ \(process \d+ (read|wrote) \d+\)$/,
  );
});

it('keeps the results of open calls, from which a model may learn their effects', () => {
  const tokens = completeModel<unknown>({
    init: () => 0,
    step(state, { f }, result) {
      if (result === undefined) return legal(state);
      if (f === 'roll') return legal(result.value);
      return result.value === state ? legal(state) : illegal(() => 'it had another token');
    },
  });
  const call = (f: string, value: number, invokedAt: number, completedAt: number): Operation => ({
    id: invokedAt,
    process: invokedAt,
    call: { f },
    result: { value },
    invokedAt,
    completedAt,
  });
  const reads = Array.from({ length: 1000 }, (_, i) => call('read', 7, 2 * i + 1, 2 * i + 2));
  const subhistory = subhistoryOf(tokens, [call('roll', 7, 0, 2001), ...reads]);
  expect(generalSearch.decide(subhistory, { budget: budget({}), stuckAt: 2 }).validity).toBe('valid');
});
