// Tests the model that checks failed cas without a reported value, and compares all algorithms that apply to it with
// every order.

import { describe, expect, it } from 'vitest';
import { budget, type CheckResult } from '../../checker.ts';
import type { Counterexample } from '../../counterexample.ts';
import { readHistory } from '../../formats/read-history-file.ts';
import { fromAnyState } from '../../linearizability/any-state.ts';
import { check } from '../../linearizability/check.ts';
import { decideKey } from '../../linearizability/portfolio.ts';
import { shrink } from '../../linearizability/shrink/shrink.ts';
import { removable } from '../../linearizability/shrink/subhistories.ts';
import { subhistoryOf } from '../../linearizability/subhistory.ts';
import { everyInitial, everyOrder } from '../../linearizability/testing/brute-force.fixture.ts';
import { historyOf, scripted } from '../../linearizability/testing/history-script.fixture.ts';
import { randomNumbers } from '../../linearizability/testing/random-history.fixture.ts';
import { failure } from '../../linearizability/testing/small-histories.fixture.ts';
import type { Model } from '../../model.ts';
import { strictCasRegister, weakCasRegister } from './cas-register-model.ts';
import { failingCas, isFailed, strict } from './failing-cas.fixture.ts';

const firstSeed = Number(process.env['FAULTLINE_TEST_SEED'] ?? 130_000_000);
const unlimited = budget({});

async function checked(script: string, initial?: number): Promise<CheckResult> {
  return check(scripted(script), strictCasRegister(initial), unlimited);
}

async function counterexample(script: string, initial?: number): Promise<Counterexample> {
  const { validity, counterexamples } = await checked(script, initial);
  expect(validity).toBe('invalid');
  return counterexamples?.[0] as Counterexample;
}

const golden = '0 invoke cas [0,1]\n0 fail cas [0,1] unmatched\n0 invoke read\n0 ok read 0';

describe('a failed cas without a reported value', () => {
  it('proves nothing for a weak-cas-register, and a violation for a strict one if the value was the expected one', async () => {
    expect((await check(scripted(golden), weakCasRegister(0), unlimited)).validity).toBe('valid');
    const found = await counterexample(golden, 0);
    expect(found.shape).toBe('failed-cas');
    expect(found.sentence).toBe(
      'spurious cas failure: process 0 failed the cas from 0 to 1, though the value was 0 throughout',
    );
    expect(found.operations.map(({ id }) => id)).toEqual([0]);
    expect(found.deadEnds[0]?.remaining).toEqual([
      { id: 0, why: 'its cas from 0 failed where the value was 0' },
    ]);
  });

  it('is explained by an absent key, by an open write, and by a write with an unknown outcome', async () => {
    expect(
      (await checked('0 invoke cas [0,1]\n0 fail cas [0,1] unmatched\n0 invoke write 0\n0 ok write 0'))
        .validity,
    ).toBe('valid');
    const open = `
      0 invoke write 0
      0 ok write 0
      1 invoke write 5
      2 invoke cas [0,1]
      2 fail cas [0,1] unmatched
      1 ok write 5
      3 invoke read
      3 ok read 5`;
    expect((await checked(open)).validity).toBe('valid');
    // The write was never observed, but without it there is no legal order.
    const crashed = `
      0 invoke read
      0 ok read 0
      1 invoke write 5
      1 info write 5
      2 invoke cas [0,1]
      2 fail cas [0,1] unmatched`;
    expect((await checked(crashed, 0)).validity).toBe('valid');
  });

  it('is not explained by a write that took effect later, as the next read shows', async () => {
    const found = await counterexample(`
      0 invoke write 0
      0 ok write 0
      1 invoke write 5
      2 @n3 invoke cas [0,1]
      2 @n3 fail cas [0,1] unmatched
      3 invoke read
      3 ok read 0
      1 ok write 5`);
    expect(found.shape).toBe('failed-cas');
    expect(found.sentence).toContain('spurious cas failure: n3 failed the cas from 0 to 1');
    expect(found.operations.map(({ id }) => id)).toContain(3);
    expect(found.operations.map(({ id }) => id)).toContain(5);
  });

  it.each([
    ['a failed cas of an EDN history', '', 'invalid'],
    ['one that failed for another reason', ', :error :no-leader', 'valid'],
  ])('%s', async (_, error, due) => {
    const text = `
      {:process 0, :type :invoke, :f :write, :value 0}
      {:process 0, :type :ok, :f :write, :value 0}
      {:process 1, :type :invoke, :f :cas, :value [0 1]}
      {:process 1, :type :fail, :f :cas, :value [0 1]${error}}`;
    const { history } = await readHistory([Buffer.from(text)], 'a.edn');
    expect((await check(history, strict, unlimited)).validity).toBe(due);
  });

  it('makes the verdict unknown if its value is not a pair', async () => {
    const found = await checked('0 invoke write 0\n0 ok write 0\n0 invoke cas 5\n0 fail cas 5 unmatched');
    expect(found).toMatchObject({
      validity: 'unknown',
      summary: 'cannot be checked: operation 2 is cas, but a cas needs a value [from, to]',
    });
  });

  it('is checked in worker threads too', async () => {
    const operations = failingCas(firstSeed + 3, 600, 12);
    const history = historyOf(operations);
    const here = await check(history, strict, unlimited, { threads: 0 });
    const there = await check(history, strict, unlimited, { threads: 2 });
    expect(there.validity).toBe(here.validity);
  });

  it('only counts if it failed because of the value', async () => {
    expect((await checked(golden.replace('unmatched', ''), 0)).validity).toBe('valid');
  });
});

describe('on random small histories with failed cas without a reported value', () => {
  it('a history is invalid from any state only if it is invalid from every initial state', () => {
    let invalid = 0;
    for (let seed = firstSeed; seed < firstSeed + 3_000; seed++) {
      const operations = failingCas(seed, 3 + (seed % 5));
      const any = subhistoryOf(fromAnyState(strict) as Model<unknown>, operations);
      if (decideKey(any, { budget: unlimited }).decision.validity !== 'invalid') continue;
      invalid++;
      if (everyOrder(strict, operations, everyInitial(strict, operations)).linearizable) {
        throw failure(seed, 'invalid from any state, but it is not', operations);
      }
    }
    expect(invalid).toBeGreaterThan(300);
  });

  it('removing operations never makes a linearizable history invalid', () => {
    let left = 0;
    for (let seed = firstSeed; seed < firstSeed + 5_000; seed++) {
      const operations = failingCas(seed, 3 + (seed % 4));
      if (!everyOrder(strict, operations).linearizable) continue;
      const random = randomNumbers(seed);
      const gone = new Set(
        removable(strict, operations)
          .filter(() => random() < 0.5)
          .flatMap((unit) => [...unit]),
      );
      const fewer = operations.filter(({ id }) => !gone.has(id));
      if (fewer.length < operations.length && fewer.some(isFailed)) left++;
      if (!everyOrder(strict, fewer).linearizable)
        throw failure(seed, `without ${[...gone].join()} it is bad`, operations);
    }
    expect(left).toBeGreaterThan(600);
  });

  it('counterexamples are small and not linearizable on their own', { timeout: 60_000 }, () => {
    const sizes: number[] = [];
    for (let seed = firstSeed; seed < firstSeed + 200; seed++) {
      const operations = failingCas(seed, 25);
      const subhistory = subhistoryOf(strict, operations);
      const { decision } = decideKey(subhistory, { budget: unlimited });
      if (decision.validity !== 'invalid') continue;
      const shrunk = shrink(subhistory, decision, unlimited);
      const initials = shrunk.start === 'any' ? everyInitial(strict, shrunk.operations) : [strict.init()];
      if (shrunk.operations.length < 10 && everyOrder(strict, shrunk.operations, initials).linearizable) {
        throw failure(seed, 'a counterexample that is none', shrunk.operations);
      }
      if (shrunk.operations.some(isFailed)) sizes.push(shrunk.operations.length);
    }
    sizes.sort((a, b) => a - b);
    expect(sizes.length).toBeGreaterThan(50);
    expect(sizes[Math.floor(sizes.length * 0.9)]).toBeLessThanOrEqual(8);
  });
});
