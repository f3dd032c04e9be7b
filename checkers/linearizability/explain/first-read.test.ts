import { expect, it } from 'vitest';
import { budget } from '../../checker.ts';
import { History, type NewOp } from '../../history/history.ts';
import { casRegister } from '../../objects/register/cas-register-model.ts';
import { sampleSize } from '../../sample-size.fixture.ts';
import { check } from '../check.ts';
import { everyOrder } from '../testing/brute-force.fixture.ts';
import { Dice } from '../testing/random-model-history.fixture.ts';

const ms = 1_000_000;

/** A register that forgets its last writes, and then gets overlapping reads for up to some seconds. */
function historyWithLoss(dice: Dice): History {
  const events: NewOp[] = [];
  const add = (f: string, value: number | undefined, fromMs: number, toMs: number): void => {
    const call = { process: events.length, node: 'n1', f };
    const carried = value === undefined ? {} : { value };
    events.push(
      { ...call, type: 'invoke', time: fromMs * ms, ...(f === 'write' && carried) },
      { ...call, type: 'ok', time: toMs * ms, ...carried },
    );
  };
  const writes = 1 + dice.below(3);
  for (let value = 1; value <= writes; value++) {
    add('write', value, 100 * value, 100 * value + 10);
    if (dice.below(2) === 0) add('read', value, 100 * value + 20, 100 * value + 30);
  }
  const survivor = dice.below(writes) || undefined;
  for (let reads = 2 + dice.below(3); reads > 0; reads--) {
    const fromMs = 350 + dice.below(2_000);
    add('read', survivor, fromMs, fromMs + 1 + dice.below(1_000));
  }
  return History.of(events.sort((a, b) => (a.time ?? 0) - (b.time ?? 0)));
}

it('the culprit of a lost write is the first operation after whose completion no order is left', async () => {
  const model = casRegister();
  for (let seed = 1; seed <= sampleSize(30, 200); seed++) {
    const history = historyWithLoss(new Dice(seed));
    const all = history.operations();
    // Only reads overlap, and an open read constrains nothing.
    const completedBy = (end: number) => all.filter(({ completedAt }) => completedAt <= end);
    const first = all
      .toSorted((a, b) => a.completedAt - b.completedAt)
      .find(({ completedAt }) => !everyOrder(model, completedBy(completedAt)).linearizable);
    const [found] = (await check(history, model, budget({}))).counterexamples ?? [];
    expect({ seed, shape: found?.shape, culprit: found?.culprit }).toEqual({
      seed,
      shape: 'lost-write',
      culprit: first?.id,
    });
  }
});
