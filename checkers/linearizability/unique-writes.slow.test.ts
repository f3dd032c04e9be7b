// Compares the algorithm for unique writes with the general search on longer histories. The tests in differential/
import { stateKeys } from './shrink/direct-contradiction.ts';
// compare it with every order of small ones. Failures name the seed.

import { expect, it } from 'vitest';
import { budget } from '../checker.ts';
import { casRegister } from '../objects/register/cas-register-model.ts';
import { generalSearch } from './search/general-search.ts';
import { shrink } from './shrink/shrink.ts';
import { subhistoryOf } from './subhistory.ts';
import { randomHistory } from './testing/random-history.fixture.ts';
import { smallHistory } from './testing/small-histories.fixture.ts';
import { uniqueWrites } from './unique-writes.ts';
import { findOrderError } from './verify.ts';

const unlimited = budget({});
const firstSeed = Number(process.env['FAULTLINE_TEST_SEED'] ?? 30_000_000);

it('applies exactly if no value is written twice, and no cas may have replaced an initial value that is written again', () => {
  const seen = { true: 0, false: 0 };
  for (let seed = firstSeed; seed < firstSeed + 1_000; seed++) {
    const { model, operations } = smallHistory(seed);
    const left = operations.flatMap(({ call, result }) => {
      const { needs, leaves } = model.move?.(call, result) ?? {};
      return leaves === undefined || (needs && model.key(needs.state) === model.key(leaves.state))
        ? []
        : [model.key(leaves.state)];
    });
    const initial = model.key(model.init());
    const replacesInitial = operations
      .map((operation) => stateKeys(model, operation))
      .some(({ needs, leaves }) => needs === initial && leaves !== undefined);
    const isUnique = new Set(left).size === left.length && !(left.includes(initial) && replacesInitial);
    expect(uniqueWrites.applies(subhistoryOf(model, operations)), `seed ${seed}`).toBe(isUnique);
    seen[`${isUnique}`]++;
  }
  expect(Math.min(seen.true, seen.false)).toBeGreaterThan(100);
});

it.each([
  { operations: 60, processes: 4, writes: 0.3, cas: 0.2, crashed: 0.1, wrong: 0.02 },
  { operations: 200, processes: 5, writes: 0.1, cas: 0.5, crashed: 0.2, wrong: 0.005 },
  { operations: 400, processes: 12, writes: 0.2, cas: 0.3, crashed: 0.02, wrong: 0.003 },
])('agrees with the general search, with small counterexamples: %o', { timeout: 120_000 }, (shape) => {
  const seen = { valid: 0, invalid: 0, unknown: 0 };
  const model = casRegister();
  for (let seed = firstSeed; seed < firstSeed + 60; seed++) {
    const operations = randomHistory(seed, shape);
    const subhistory = subhistoryOf(model, operations);
    const decision = uniqueWrites.decide(subhistory, { budget: unlimited });
    const other = generalSearch.decide(subhistoryOf(model, operations), {
      budget: unlimited,
      configurations: 300_000,
    });
    seen[other.validity]++;
    if (other.validity !== 'unknown') expect(decision.validity, `seed ${seed}`).toBe(other.validity);
    if (decision.validity === 'valid')
      expect(findOrderError(subhistory, decision.order), `seed ${seed}`).toBeUndefined();
    if (decision.validity !== 'invalid') continue;
    const shrunk = shrink(subhistory, decision, unlimited);
    // A chain of cas can be long, and each link is part of the proof.
    const links = shrunk.operations.filter(({ call }) => call.f === 'cas').length;
    expect(shrunk.operations.length - links, `seed ${seed}`).toBeLessThanOrEqual(6);
    expect(shrunk.operations, `seed ${seed}`).toContain(shrunk.culprit);
  }
  expect(Math.min(seen.valid, seen.invalid)).toBeGreaterThan(5);
});
