// Refutes a counter's history without a search, if a count is outside its range or contradicts earlier counts. It never finds an order.
//
// Each crashed change widens the range of all later reads. But once a count shows that some of them took effect, they cannot be
// undone, which narrows the range again.

import type { Algorithm } from '../../linearizability/algorithm.ts';
import { Effort } from '../../linearizability/search/effort.ts';
import { type CountRange, isInRange, visitRanges } from './count-ranges.ts';
import { type CounterStep, counterSteps, hasExactSums } from './counter-steps.ts';

export const impossibleCount: Algorithm = {
  name: 'impossible-count',
  applies: hasExactSums,
  decide(subhistory, { budget }) {
    const effort = new Effort(budget, Infinity);
    return effort.decide(() => {
      const steps = counterSteps(subhistory.operations());
      const by = firstImpossible(steps, subhistory.model.init() as number, effort)?.completedAt;
      // An earlier count may be within its range, and still not be a sum of the changes.
      return by === undefined
        ? effort.undecided('limit')
        : { validity: 'invalid', by, near: by, configurations: effort.configurations };
    });
  },
};

/** What the history has shown up to some position. All sums are absolute values. */
interface Knowledge {
  /** The sums of the crashed increases and decreases that have been invoked. */
  possibleGain: number;
  possibleLoss: number;
  /** At least this much of them has taken effect. */
  certainGain: number;
  certainLoss: number;
  /** The counts that operations have left. */
  highest: number;
  lowest: number;
}

function firstImpossible(
  steps: readonly CounterStep[],
  initial: number,
  effort: Effort,
): CounterStep | undefined {
  const canRise = steps.some(({ amount }) => amount > 0);
  const canFall = steps.some(({ amount }) => amount < 0);
  const now: Knowledge = {
    possibleGain: 0,
    possibleLoss: 0,
    certainGain: 0,
    certainLoss: 0,
    highest: initial,
    lowest: initial,
  };
  const atInvocation = new Map<CounterStep, Knowledge>();
  let first: CounterStep | undefined;
  visitRanges(steps, initial, {
    onInvocation(step) {
      effort.spend(1 + atInvocation.size);
      if (step.found !== undefined) atInvocation.set(step, { ...now });
      if (step.completedAt !== Infinity) return;
      if (step.amount > 0) now.possibleGain += step.amount;
      else now.possibleLoss -= step.amount;
    },
    onCompletion(step, range) {
      effort.configurations++;
      const before = atInvocation.get(step) as Knowledge;
      atInvocation.delete(step);
      const least = Math.max(range.least + before.certainGain, canFall ? -Infinity : before.highest);
      const most = Math.min(range.most - before.certainLoss, canRise ? Infinity : before.lowest);
      if (isInRange(step.found, { least, most })) learn(now, before, step, range);
      else first ??= step;
    },
  });
  return first;
}

/** The part of a count that the completed changes cannot have reached comes from crashed ones. */
function learn(now: Knowledge, before: Knowledge, step: CounterStep, range: CountRange): void {
  const found = step.found as number;
  const mostWithoutGain = range.most - before.possibleGain - before.certainLoss;
  const leastWithoutLoss = range.least + before.possibleLoss + before.certainGain;
  now.certainGain = Math.max(now.certainGain, found - mostWithoutGain);
  now.certainLoss = Math.max(now.certainLoss, leastWithoutLoss - found);
  now.highest = Math.max(now.highest, found + step.amount);
  now.lowest = Math.min(now.lowest, found + step.amount);
}
