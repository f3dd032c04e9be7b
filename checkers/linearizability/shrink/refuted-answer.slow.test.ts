// Compares the reasons that refute an answer with those found in every order.

import { describe, expect, it } from 'vitest';
import { budget } from '../../checker.ts';
import type { Operation } from '../../history/operation.ts';
import type { Model } from '../../model.ts';
import { models } from '../../objects/registry.ts';
import { explain } from '../explain/explain.ts';
import { decideKey } from '../portfolio.ts';
import { subhistoryOf } from '../subhistory.ts';
import { everyOrder } from '../testing/brute-force.fixture.ts';
import { historyOf } from '../testing/history-script.fixture.ts';
import { Dice, randomModelHistory } from '../testing/random-model-history.fixture.ts';
import { simulatedObjects } from '../testing/simulated-objects.fixture.ts';
import { failure } from '../testing/small-histories.fixture.ts';
import { refusalsOf } from './refuted-answer.ts';
import { Share } from './share.ts';
import { type Shrunk, shrink } from './shrink.ts';
import { prefix } from './subhistories.ts';

const firstSeed = Number(process.env['FAULTLINE_TEST_SEED'] ?? 90_000_000);
const histories = process.env['FAULTLINE_LONG'] === '1' ? 100_000 : 2_000;
const limits = { budget: budget({}), configurations: 1_000_000 };

const names = ['queue', 'stack', 'mutex', 'fenced-lock', 'cas-register', 'counter'];
const cases = names.map((name) => {
  const model = models.find((entry) => entry.name === name)?.make();
  const object = simulatedObjects[name];
  if (model === undefined || object === undefined) throw new Error(`no ${name}`);
  return { name, model, object };
});

/**
 * Whether there is a legal order if the culprit can have any answer where its own is refuted for a reason that
 * `counts`.
 */
function hasOrder(
  model: Model<unknown>,
  operations: readonly Operation[],
  culprit: Operation,
  counts: (why: string) => boolean,
): boolean {
  const lenient: Model<unknown> = {
    ...model,
    step(state, call, result) {
      const step = model.step(state, call, result);
      if (step.ok || call !== culprit.call) return step;
      return counts(step.why()) ? model.step(state, call, undefined) : step;
    },
  };
  return everyOrder(lenient, operations).linearizable;
}

describe.each(cases)('a $name with an answer that is illegal in every order', ({ model, object }) => {
  it('refutes it with exactly the reasons that occur in these orders', { timeout: 3_600_000 }, () => {
    let refuted = 0;
    let several = 0;
    for (let seed = firstSeed; seed < firstSeed + histories; seed++) {
      const dice = new Dice(seed);
      const shape = { operations: 3 + dice.below(5), processes: 2 + dice.below(3), crashed: 0.1, wrong: 0.3 };
      const whole = randomModelHistory(object(dice), dice, shape);
      const ends = whole.map(({ completedAt }) => completedAt).filter((end) => end !== Infinity);
      const end = ends
        .sort((a, b) => a - b)
        .find((at) => !everyOrder(model, prefix(model, whole, at)).linearizable);
      if (end === undefined) continue;
      const operations = prefix(model, whole, end);
      const culprit = operations.find(({ completedAt }) => completedAt === end) as Operation;
      const refusals = refusalsOf(
        model,
        operations,
        culprit,
        Share.after({ operations: 0, configurations: 0 }, limits.budget),
      );
      if (refusals === undefined) continue;
      refuted++;
      if (refusals.length > 1) several++;
      const whys = refusals.map(({ why }) => why);
      if (hasOrder(model, operations, culprit, (why) => !whys.includes(why)))
        throw failure(seed, `there is another reason than ${whys.join(' and ')}`, operations);
      const idle = whys.find((why) => !hasOrder(model, operations, culprit, (other) => other === why));
      if (idle !== undefined) throw failure(seed, `no order has it that ${idle}`, operations);
    }
    expect(refuted).toBeGreaterThan(histories / 10);
    expect(several).toBeGreaterThan(0);
  });
});

/** The first violation that is explained by reasons, in a long history with constantly overlapping calls. */
function shrunkOf(name: string, processes: number, isFit: (history: readonly Operation[]) => boolean) {
  const { model, object } = cases.find((one) => one.name === name) as (typeof cases)[number];
  for (let seed = firstSeed; ; seed++) {
    const dice = new Dice(seed);
    const shape = { operations: 300, processes, crashed: 0, wrong: 1 / 150 };
    const operations = randomModelHistory(object(dice), dice, shape);
    if (!isFit(operations)) continue;
    const { decision } = decideKey(subhistoryOf(model, operations), limits);
    if (decision.validity !== 'invalid') continue;
    const shrunk = shrink(subhistoryOf(model, operations), decision, limits.budget);
    if (shrunk.refusals !== undefined) return { model, operations, shrunk, seed };
  }
}

function explained(model: Model<unknown>, all: readonly Operation[], shrunk: Shrunk) {
  return explain({ history: historyOf(all), model, key: undefined, all, size: all.length, shrunk });
}

describe('a violation that takes too many operations to prove', () => {
  it('is shown as a single wrong answer for a lock without owners', { timeout: 60_000 }, () => {
    const { model, operations, shrunk, seed } = shrunkOf('mutex', 10, (history) =>
      history.every(({ call }) => call.value === undefined),
    );
    const found = explained(model, operations, shrunk);
    expect(found.operations, `seed ${seed}`).toEqual([shrunk.culprit]);
    expect(found.sentence, `seed ${seed}`).toMatch(
      /^(?:wrong in every order: process \d+ (?:acquired|released) the lock, .* it (?:acquired a lock that was held|released a lock that was free)|two holders of one lock: .*|free lock released: .*)$/u,
    );
    expect(found.among?.length, `seed ${seed}`).toBeGreaterThan(8);
    const among = operations.filter(({ id }) => found.among?.includes(id));
    expect(decideKey(subhistoryOf(model, among), limits).decision.validity, `seed ${seed}`).toBe('invalid');
  });

  it('names the value that was first for a queue with repeated values', { timeout: 60_000 }, () => {
    const { shrunk, seed } = shrunkOf('queue', 3, (history) => {
      const values = history.map(({ call }) => call.value).filter((value) => value !== undefined);
      return new Set(values).size === 2;
    });
    for (const { why } of shrunk.refusals ?? []) {
      expect(why, `seed ${seed}`).toMatch(
        /^it dequeued (?:\d|nothing) where (?:\d was first|the queue was empty)$/u,
      );
    }
  });
});
