// Compares the online checker with brute force on random small histories of every model.

import { describe, expect, it } from 'vitest';
import { budget } from '../checker.ts';
import { History } from '../history/history.ts';
import type { Op } from '../history/operation.ts';
import { check } from '../linearizability/check.ts';
import { withoutRepetitions } from '../linearizability/partition.ts';
import { everyOrder } from '../linearizability/testing/brute-force.fixture.ts';
import { historyOf } from '../linearizability/testing/history-script.fixture.ts';
import { randomHistory } from '../linearizability/testing/random-history.fixture.ts';
import { Dice, randomModelHistory } from '../linearizability/testing/random-model-history.fixture.ts';
import { simulatedObjects } from '../linearizability/testing/simulated-objects.fixture.ts';
import { queue } from '../objects/queue/queue-model.ts';
import { casRegister } from '../objects/register/cas-register-model.ts';
import { models } from '../objects/registry.ts';
import { OnlineChecker, type OnlineOptions } from './online-checker.ts';

const firstSeed = Number(process.env['FAULTLINE_TEST_SEED'] ?? 50_000_000);
const histories = process.env['FAULTLINE_LONG'] === '1' ? 10_000 : 100;

/** The verdict, and the number of ops appended when a violation was reported. */
function checked(model: (typeof models)[number], history: History, options: OnlineOptions = {}) {
  const checker = new OnlineChecker(model.make(), options);
  for (const op of history) {
    checker.append(op);
    if (checker.verdict().validity === 'invalid') return { verdict: checker.verdict(), ops: op.index + 1 };
  }
  return { verdict: checker.finish(), ops: history.length };
}

/** Adds an info op at a random later time for operations without a completion. */
function withUnknownOutcomes(history: History, dice: Dice): History {
  const ops = [...history].map((op) => ({ at: op.index, op }));
  const lost = ops.filter(({ at }) => history.type(at) === 'invoke' && history.partner(at) === -1);
  const infos = lost.map(({ at, op }) => ({
    at: at + dice.below(8) + 0.5,
    op: { ...op, type: 'info' as const },
  }));
  return History.of([...ops, ...infos].sort((a, b) => a.at - b.at).map(({ op }, time) => ({ ...op, time })));
}

describe.each(models.map((entry) => [entry.name, entry] as const))('a %s', (name, entry) => {
  const drawn = (seed: number, operations: number, wrong: number): History => {
    const dice = new Dice(seed);
    const object = simulatedObjects[name]?.(dice);
    if (object === undefined) throw new Error(`no object ${name}`);
    const shape = { operations, processes: 2 + dice.below(3), crashed: dice.random() * 0.2, wrong };
    return withUnknownOutcomes(historyOf(randomModelHistory(object, dice, shape)), dice);
  };

  it('becomes invalid with the first op after which no order is possible', { timeout: 600_000 }, () => {
    const model = entry.make();
    const isGood = (ops: readonly Op[]): boolean => {
      const operations = History.of(ops).readingFailures(model).operations();
      return everyOrder(model, withoutRepetitions(model, operations)).linearizable;
    };
    let invalid = 0;
    for (let seed = firstSeed; seed < firstSeed + histories; seed++) {
      const history = drawn(seed, 6, 0.2);
      const { verdict, ops } = checked(entry, history, { sweepAlways: true });
      const isInvalid = verdict.validity === 'invalid';
      expect({ seed, isInvalid }).toEqual({ seed, isInvalid: !isGood([...history]) });
      if (!isInvalid) continue;
      invalid++;
      expect(isGood([...history].slice(0, ops)), `seed ${seed}`).toBe(false);
      expect(isGood([...history].slice(0, ops - 1)), `seed ${seed}`).toBe(true);
    }
    expect(invalid).toBeGreaterThan(histories / 20);
  });

  it('is never invalid for a correct history, however few ops are kept', { timeout: 600_000 }, () => {
    for (let seed = firstSeed; seed < firstSeed + 20; seed++) {
      const { verdict } = checked(entry, drawn(seed, 60, 0), { kept: 20 });
      expect(verdict.validity, `seed ${seed}: ${verdict.sentence}`).not.toBe('invalid');
    }
  });
});

it('agrees with the check of the whole history', async () => {
  const shape = { operations: 300, processes: 5, writes: 0.4, wrong: 0.01 };
  let same = 0;
  for (let seed = firstSeed; seed < firstSeed + 10; seed++) {
    const history = historyOf(randomHistory(seed, shape), 'k1');
    const checker = new OnlineChecker(casRegister());
    for (const op of history) checker.append(op);
    const { sentence, key } = checker.finish();
    const [found] = (await check(history, casRegister(), budget({}))).counterexamples ?? [];
    expect(key, `seed ${seed}`).toBe(found?.key);
    if (found !== undefined) same += sentence === found.sentence ? 1 : 0;
  }
  // The sentences may differ, because later ops may show that a write was lost and not only missed.
  expect(same).toBeGreaterThan(3);
});

it('reports a violation within a second of the history, also on a key that is no longer used', () => {
  const checker = new OnlineChecker(queue());
  let index = 0;
  const append = (f: string, key: string, value?: number): void => {
    const op = { process: 0, f, key, ...(value === undefined ? {} : { value }) };
    for (const type of ['invoke', 'ok'] as const) checker.append({ ...op, type, index, time: 5e6 * index++ });
  };
  for (let i = 0; i < 100; i++) append('enqueue', 'left', i);
  append('dequeue', 'left', 1);
  for (let i = 0; i < 110; i++) append('enqueue', 'other', i);
  expect(checker.verdict()).toMatchObject({ validity: 'invalid', key: 'left', operation: 200 });
});

it('has no verdict for a call that the model does not know', () => {
  const checker = new OnlineChecker(casRegister());
  checker.append({ index: 0, time: 0, type: 'invoke', process: 0, f: 'append', value: 1 });
  expect(checker.finish()).toMatchObject({ validity: 'unknown' });
});
