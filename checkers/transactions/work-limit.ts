// Limits the work of a check. It is counted in steps, so that a limit gives the same result on every machine.

import type { Budget } from '../checker.ts';
import type { TransactionTable } from './transaction-table.ts';

/**
 * Reports the steps that were taken since the last call, and returns whether to stop. A step is about one visit to an operation or
 * an edge. Once the result is true, it stays true.
 */
export type ShouldStop = (steps: number) => boolean;

/** Less than a millisecond. */
const stepsPerPoll = 2 ** 14;

/** The first call polls the budget, and so does each call without steps. */
export function stopConditionOf(budget: Budget): ShouldStop {
  let unpolled = stepsPerPoll;
  let isStopped = false;
  return (steps) => {
    unpolled += steps;
    if (isStopped || (steps > 0 && unpolled < stepsPerPoll)) return isStopped;
    unpolled = 0;
    isStopped = budget.giveUp(0) !== undefined;
    return isStopped;
  };
}

const sharePerOperation = 200;
const minShare = 10_000_000;

/**
 * The limit for one task that the verdict does not depend on: a level that was not requested, or one stage of an explanation. It is
 * proportional to the operations that the task works on, and several times what an ordinary history needs.
 */
export function shareOf({ opCount }: Pick<TransactionTable, 'opCount'>, shouldStop: ShouldStop): ShouldStop {
  let left = minShare + sharePerOperation * opCount;
  return (steps) => {
    left -= steps;
    return shouldStop(steps) || left < 0;
  };
}
