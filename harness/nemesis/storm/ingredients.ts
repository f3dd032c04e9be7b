// What a storm is made of. Each leaves most ingredients out, since one often repairs what another would expose (Groce et al., "Swarm
// Testing", ISSTA 2012). Pure.

import type { Random } from '../../core/random.ts';
import type { Conditions } from '../../facts/storm-conditions.ts';
import { pickWeighted } from '../../generator/parallel.ts';
import { type StormFault, slowdownFaults } from './storm-faults.ts';

export interface Ingredients {
  readonly clients: Conditions['clients'];
  /** The faults that it may use. It has at most one that slows all nodes. */
  readonly faults: readonly StormFault[];
  /** In elections. */
  readonly length: number;
  /** A round allows one of these numbers of strikes. */
  readonly depths: readonly number[];
}

/** The share of storms that have the fault. A restart costs more CPU time than anything else. */
const shares: Readonly<Partial<Record<StormFault, number>>> = {
  kill: 1 / 3,
  power: 3 / 4,
  pause: 1 / 3,
  reset: 1 / 2,
  hold: 1 / 2,
  clock: 1 / 2,
};
/** By pace, its share of the storms. Rounds make their own calls, so most storms need few others. */
const paces = { idle: 10, light: 2, steady: 1, bursts: 1, reads: 1, turns: 1 } as const;
/**
 * Most bugs need only one or two faults at the right moments (Burckhardt et al., "A Randomized Scheduler…", ASPLOS 2010). Many need none,
 * and a round without one costs no election.
 */
const depthChoices = [
  [0, 0, 0, 1],
  [0, 0, 1],
  [0, 1, 1, 2],
  [1, 1, 2],
  [0, 1, 2, 4],
];
const slowdownShare = 1 / 4;

/** `unused` are the faults that the run has yet to inject. They come first, so that a short run has them all. */
export function drawIngredients(
  faults: readonly StormFault[],
  unused: readonly StormFault[],
  random: Random,
): Ingredients {
  const others = faults.filter((fault) => !slowdownFaults.includes(fault));
  const drawn = others.filter((fault) => random.next() < (shares[fault] ?? 1) || unused.includes(fault));
  const slowing = random.shuffle(faults.filter((fault) => slowdownFaults.includes(fault)));
  const owed = slowing.filter((fault) => unused.includes(fault));
  const slowdown = (random.next() < slowdownShare ? [...owed, ...slowing] : owed).slice(0, 1);
  // A link takes one rule at a time.
  const striking = (faults.includes('partition') ? drawn : others).filter(
    (fault) => fault !== 'reset' || !slowdown.includes('delay'),
  );
  const allowed = (Object.keys(paces) as readonly Conditions['clients'][]).filter(
    // Most rounds need writes.
    (pace) => unused.length === 0 || (pace !== 'reads' && pace !== 'turns'),
  );
  const clients =
    allowed[
      pickWeighted(
        allowed.map((pace) => paces[pace]),
        random.next(),
      )
    ] ?? 'idle';
  return {
    clients,
    faults: [...striking, ...slowdown],
    // A slow cluster gets through few rounds, and a busy one through few for their cost.
    length: slowdown.length > 0 || clients !== 'idle' ? 6 : 12 + random.integer(12),
    depths: unused.length > 0 ? [1] : random.pick(depthChoices),
  };
}
