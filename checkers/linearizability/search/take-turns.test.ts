import { describe, expect, it } from 'vitest';
import { type Budget, budget } from '../../checker.ts';
import { completeModel } from '../../custom-model/complete-model.ts';
import { illegal, legal } from '../../model.ts';
import { casRegister } from '../../objects/register/cas-register-model.ts';
import { sampleSize } from '../../sample-size.fixture.ts';
import { subhistoryOf } from '../subhistory.ts';
import { scripted } from '../testing/history-script.fixture.ts';
import { randomHistory } from '../testing/random-history.fixture.ts';
import { depthFirstAlone, layeredAlone } from '../testing/single-searches.fixture.ts';
import { failure, firstSeed } from '../testing/small-histories.fixture.ts';
import { findOrderError } from '../verify.ts';
import { generalSearch } from './general-search.ts';

const limits = { budget: budget({}), configurations: 50_000 };

const usersString = completeModel<string>({
  init: () => '',
  step(state, { f, value }, result) {
    if (f === 'append') return legal(`${state}${value as number};`);
    return result === undefined || result.value === state ? legal(state) : illegal(() => 'another string');
  },
});

/** The appends take effect in order of invocation, and their replies arrive in the opposite order. */
function lateReplies(clients: number) {
  const all = Array.from({ length: clients }, (_, i) => i);
  const script = [
    ...all.map((i) => `${i} invoke append ${i}`),
    ...all.toReversed().map((i) => `${i} ok append ${i}`),
    '0 invoke get',
    `0 ok get "${all.join(';')};"`,
  ];
  return subhistoryOf(usersString, scripted(script.join('\n')).operations());
}

const busyRegister = subhistoryOf(
  casRegister(),
  randomHistory(1, { operations: 600, processes: 40, values: 5, writes: 0.25, cas: 0.25 }),
);

function withMemory(maxBytes: number): Budget {
  return { giveUp: (bytes) => (bytes > maxBytes ? 'memory' : undefined) };
}

describe('the searches in turns', () => {
  it.each([
    ['depth-first', lateReplies(30), layeredAlone],
    ['layered', busyRegister, depthFirstAlone],
  ])('find an order that only the %s search finds', (_, subhistory, other) => {
    expect(other.decide(subhistory, limits).validity).toBe('unknown');
    const decision = generalSearch.decide(subhistory, limits);
    expect(decision.validity).toBe('valid');
    if (decision.validity === 'valid') expect(findOrderError(subhistory, decision.order)).toBeUndefined();
  });

  it('leave all memory to the layered search if it needs it', () => {
    let needed = 0;
    layeredAlone.decide(busyRegister, {
      budget: { giveUp: (bytes) => void (needed = Math.max(needed, bytes)) },
    });
    expect(generalSearch.decide(busyRegister, { budget: withMemory(1.1 * needed) }).validity).toBe('valid');
  });

  it('leave all memory to the depth-first search once the layered one has run out', () => {
    const small = { budget: withMemory(10_000) };
    expect(layeredAlone.decide(lateReplies(30), small)).toMatchObject({ cause: 'memory' });
    expect(generalSearch.decide(lateReplies(30), small).validity).toBe('valid');
    expect(generalSearch.decide(lateReplies(30), { budget: withMemory(2_000) })).toMatchObject({
      cause: 'memory',
    });
  });

  it('locate a violation at the same completion, whichever of them finds it', () => {
    const histories = sampleSize(150, 1_500);
    let invalid = 0;
    for (let seed = firstSeed; seed < firstSeed + histories; seed++) {
      const shape = {
        operations: 25,
        processes: 4,
        values: 3,
        writes: 0.3,
        cas: 0.2,
        crashed: 0.1,
        wrong: 0.15,
      };
      const subhistory = subhistoryOf(casRegister(), randomHistory(seed, shape));
      const [first, second] = [layeredAlone, depthFirstAlone].map((each) => {
        const decision = each.decide(subhistory, { budget: limits.budget });
        return decision.validity === 'invalid' ? decision.reached : decision.validity;
      });
      if (first !== second) throw failure(seed, `${first} and ${second}`, subhistory.operations());
      if (first !== 'valid') invalid++;
    }
    expect(invalid).toBeGreaterThan(histories / 5);
  });
});
