import { describe, expect, it } from 'vitest';
import { budget } from '../../checker.ts';
import type { Operation } from '../../history/operation.ts';
import { fromAnyState } from '../../linearizability/any-state.ts';
import { check } from '../../linearizability/check.ts';
import { algorithmsFor, decideKey } from '../../linearizability/portfolio.ts';
import { subhistoryOf } from '../../linearizability/subhistory.ts';
import { everyInitial, everyOrder } from '../../linearizability/testing/brute-force.fixture.ts';
import { historyOf, scripted } from '../../linearizability/testing/history-script.fixture.ts';
import { randomHistory, randomNumbers } from '../../linearizability/testing/random-history.fixture.ts';
import type { Model } from '../../model.ts';
import { casRegister } from './cas-register-model.ts';

const histories = process.env['FAULTLINE_LONG'] === '1' ? 3_000 : 2_100;

const unlimited = budget({});
const unknown = fromAnyState(casRegister()) as Model<unknown>;
const firstSeed = Number(process.env['FAULTLINE_TEST_SEED'] ?? 31_000_000);

/** The end of a longer history. Operations can observe values that were written before it. */
function endOfHistory(seed: number): Operation[] {
  const random = randomNumbers(seed ^ 0x2c9277b5);
  const whole = randomHistory(seed, {
    operations: 14,
    processes: 2 + Math.floor(random() * 3),
    ...(random() < 0.4 ? {} : { values: 1 + Math.floor(random() * 3) }),
    writes: 0.1 + random() * 0.5,
    cas: random() * 0.5,
    crashed: random() < 0.4 ? 0 : random() * 0.4,
    wrong: random() < 0.25 ? 0 : random() * 0.6,
  });
  return renumbered(whole.slice(-2 - Math.floor(random() * 7)));
}

/** Renumbers the positions as if nothing else had been recorded. */
function renumbered(operations: readonly Operation[]): Operation[] {
  const positions = operations
    .flatMap(({ invokedAt, completedAt }) => [invokedAt, completedAt])
    .filter((position) => position !== Infinity)
    .sort((a, b) => a - b);
  const place = (position: number): number =>
    position === Infinity ? position : positions.indexOf(position);
  return operations.map((operation) => {
    const invokedAt = place(operation.invokedAt);
    return { ...operation, id: invokedAt, invokedAt, completedAt: place(operation.completedAt) };
  });
}

describe('a register with an unknown initial value', () => {
  it('starts from the first observed value, separately for each key', async () => {
    const history = scripted(`
      0 invoke a: read
      0 ok a: read 5
      0 invoke b: cas [3,4]
      0 ok b: cas [3,4]
      1 invoke b: read
      1 ok b: read 4
    `);
    expect((await check(history, unknown, unlimited)).validity).toBe('valid');
    for (const model of [casRegister(), casRegister(5), casRegister(3)]) {
      expect((await check(history, model, unlimited)).validity).toBe('invalid');
    }
  });

  it('has a single initial value: reads that disagree have no legal order', async () => {
    const history = scripted(`
      0 invoke a: read
      0 ok a: read 5
      1 invoke a: read
      1 ok a: read 6
    `);
    const result = await check(history, unknown, unlimited);
    expect(result.validity).toBe('invalid');
    expect(result.counterexamples?.[0]?.operations.map(({ id }) => id)).toEqual([0, 2]);
  });

  it('gets the same verdict as brute force over all initial values, with each algorithm, and correct counterexamples', async () => {
    const seen = { valid: 0, invalid: 0 };
    for (let seed = firstSeed; seed < firstSeed + histories; seed++) {
      const operations = endOfHistory(seed);
      if (operations.every(({ result }) => result === undefined)) continue;
      const plain = casRegister();
      const starts = everyInitial(plain, operations);
      const truth = everyOrder(plain, operations, starts).linearizable ? 'valid' : 'invalid';
      const subhistory = subhistoryOf(unknown, operations);
      const search = algorithmsFor({}).filter(({ name }) => name === 'search');
      for (const algorithms of [undefined, search]) {
        const { decision } = decideKey(subhistory, { budget: unlimited }, algorithms);
        expect({ seed, validity: decision.validity }).toEqual({ seed, validity: truth });
      }
      const { counterexamples = [] } = await check(historyOf(operations), unknown, unlimited, { threads: 0 });
      expect(counterexamples).toHaveLength(truth === 'valid' ? 0 : 1);
      for (const { operations: few } of counterexamples) {
        if (few.length > 8) continue;
        const left = everyOrder(plain, few, everyInitial(plain, few)).linearizable;
        expect({ seed, left }).toEqual({ seed, left: false });
      }
      seen[truth]++;
    }
    expect(Math.min(seen.valid, seen.invalid)).toBeGreaterThan(500);
  });

  it('is checked by the fast algorithms for known initial values', async () => {
    const lines = Array.from({ length: 2_000 }, (_, i) => `0 invoke write ${i}\n0 ok write ${i}`);
    const history = scripted(['1 invoke read', '1 ok read 5000', ...lines].join('\n'));
    const result = await check(history, unknown, unlimited, { threads: 0 });
    expect(result).toMatchObject({ validity: 'valid', details: { statesSearched: 0 } });
  });
});
