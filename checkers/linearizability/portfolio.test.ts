import { describe, expect, it } from 'vitest';
import { budget } from '../checker.ts';
import { illegal, legal, type Model } from '../model.ts';
import { casRegister } from '../objects/register/cas-register-model.ts';
import type { RegisterState } from '../objects/register/register-model.ts';
import type { Algorithm, Decision } from './algorithm.ts';
import { algorithmsFor, decideKey } from './portfolio.ts';
import { subhistoryOf } from './subhistory.ts';
import { scripted } from './testing/history-script.fixture.ts';

const limits = { budget: budget({}) };

function subhistory(script: string, model: Model<RegisterState> = casRegister()) {
  return subhistoryOf(model, scripted(script).operations());
}

const good = subhistory('0 invoke write 1\n0 ok write 1\n0 invoke read\n0 ok read 1');

function saying(name: string, decision: Decision, applies = true): Algorithm {
  return { name, applies: () => applies, decide: () => decision };
}

describe('the portfolio', () => {
  it('uses the first algorithm that applies', () => {
    const invalid: Decision = { validity: 'invalid', reached: 0, configurations: 7 };
    const [first, second] = [saying('first', invalid, false), saying('second', invalid)];
    expect(decideKey(good, limits, [first, second, ...algorithmsFor(good.model)])).toMatchObject({
      algorithm: 'second',
      decision: { validity: 'invalid' },
      configurations: 7,
    });
  });

  it('continues after an algorithm that reached its own limit, but not after the budget ran out', () => {
    const at = (cause: 'limit' | 'time'): Decision => ({
      validity: 'unknown',
      cause,
      bytes: 0,
      configurations: 5,
    });
    expect(
      decideKey(good, limits, [saying('first', at('limit')), ...algorithmsFor(good.model)]),
    ).toMatchObject({
      algorithm: 'unique-writes',
      decision: { validity: 'valid' },
      configurations: 5,
    });
    expect(
      decideKey(good, limits, [saying('first', at('time')), ...algorithmsFor(good.model)]),
    ).toMatchObject({
      algorithm: 'first',
      decision: { validity: 'unknown', cause: 'time' },
    });
  });

  it.each([
    ['the other way round', [1, 0], 'first produced an invalid order: operation 2 is not legal'],
    [
      'with something left out',
      [0],
      'first produced an invalid order: operation 2 completed but is not in the order',
    ],
    ['with something else', [0, 1, 2], 'first produced an invalid order: row 2 is not in the subhistory'],
  ])('rejects an order that is wrong: %s', (_, order, message) => {
    const wrong = saying('first', { validity: 'valid', order, configurations: 0 });
    expect(() => decideKey(good, limits, [wrong])).toThrow(message);
  });

  it('uses the linear algorithm for unique writes, and others for repeated values and for models without moves', () => {
    const again = subhistory('0 invoke write 1\n0 ok write 1\n0 invoke write 1\n0 ok write 1');
    const silent = casRegister();
    delete silent.move;
    expect(decideKey(good, limits).algorithm).toBe('unique-writes');
    expect(decideKey(again, limits).algorithm).not.toBe('unique-writes');
    expect(decideKey(subhistoryOf(silent, good.operations()), limits).algorithm).not.toBe('unique-writes');
  });
});

describe('a crashed write that was never observed', () => {
  // A store that does not report the value found by a failed cas.
  const secretive: Model<RegisterState> = {
    ...casRegister(),
    step: (state, call, result) => {
      if (result?.mismatch !== true) return casRegister().step(state, call, result);
      const [from] = call.value as [number, number];
      return state === from ? illegal(() => 'it was there') : legal(state);
    },
  };
  delete secretive.move;
  const script = `
    0 invoke write 0
    0 ok write 0
    1 invoke write 1
    1 info write 1
    0 invoke cas [0,2]
    0 fail cas [0,2] found absent`;

  it('can be left out if a failed cas reported the value it found, and matters if it did not', () => {
    expect(decideKey(subhistory(script), limits).decision.validity).toBe('invalid');
    expect(decideKey(subhistory(script, secretive), limits).decision.validity).toBe('valid');
    const without = script.replaceAll(/1 (?:invoke|info) write 1/gu, '');
    expect(decideKey(subhistory(without, secretive), limits).decision.validity).toBe('invalid');
  });
});
