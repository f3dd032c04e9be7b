import { expect, it } from 'vitest';
import { budget } from '../../checker.ts';
import { completeModel } from '../../custom-model/complete-model.ts';
import { casRegister } from '../../objects/register/cas-register-model.ts';
import { sampleSize } from '../../sample-size.fixture.ts';
import { subhistoryOf } from '../subhistory.ts';
import { everyOrder } from '../testing/brute-force.fixture.ts';
import { randomHistory } from '../testing/random-history.fixture.ts';
import { failure, firstSeed } from '../testing/small-histories.fixture.ts';
import { findOrderError } from '../verify.ts';
import { guidedSearch } from './guided-search.ts';

const limits = { budget: budget({}) };
const calls = { values: 3, writes: 0.3, cas: 0.25 };

it('finds a legal order of a small history exactly if there is one', () => {
  const histories = sampleSize(300, 5_000);
  let valid = 0;
  for (let seed = firstSeed; seed < firstSeed + histories; seed++) {
    const operations = randomHistory(seed, {
      ...calls,
      operations: 7,
      processes: 4,
      crashed: 0.2,
      wrong: 0.3,
    });
    const subhistory = subhistoryOf(casRegister(), operations);
    const decision = guidedSearch.decide(subhistory, limits);
    const expected = everyOrder(casRegister(), operations).linearizable ? 'valid' : 'unknown';
    if (decision.validity !== expected)
      throw failure(seed, `${decision.validity}, not ${expected}`, operations);
    if (decision.validity !== 'valid') continue;
    expect(findOrderError(subhistory, decision.order)).toBeUndefined();
    valid++;
  }
  expect(Math.min(valid, histories - valid)).toBeGreaterThan(histories / 5);
});

it('finds the order of a long history of few clients', () => {
  const subhistory = subhistoryOf(
    casRegister(),
    randomHistory(1, { ...calls, operations: 5_000, processes: 5 }),
  );
  const decision = guidedSearch.decide(subhistory, limits);
  expect(
    decision.validity === 'valid' ? findOrderError(subhistory, decision.order) : decision,
  ).toBeUndefined();
});

it('finds the order of a long history with timeouts from the steps of a model alone', () => {
  const register = casRegister();
  const model = completeModel({ init: () => register.init(), step: (...args) => register.step(...args) });
  const operations = randomHistory(1, { ...calls, operations: 2_000, processes: 4, crashed: 0.01 });
  const subhistory = subhistoryOf(model, operations);
  const decision = guidedSearch.decide(subhistory, limits);
  expect(
    decision.validity === 'valid' ? findOrderError(subhistory, decision.order) : decision,
  ).toBeUndefined();
});

it('gives up on a history that is too hard for it, and when the budget has run out', () => {
  const operations = randomHistory(1, { ...calls, operations: 500, processes: 60, values: 100, wrong: 0.5 });
  const subhistory = subhistoryOf(casRegister(), operations);
  expect(guidedSearch.decide(subhistory, limits)).toMatchObject({ validity: 'unknown', cause: 'limit' });
  expect(guidedSearch.decide(subhistory, { budget: budget({ timeMs: -1 }) })).toMatchObject({
    cause: 'time',
  });
});
