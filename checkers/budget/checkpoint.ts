// Stops the linear passes of a check, which have no partial result to return, when the budget is exhausted.

import type { Budget, GaveUp } from '../checker.ts';

/** Called once for each item of a pass. Throws a BudgetError. */
export type Checkpoint = () => void;

export class BudgetError extends Error {
  override name = 'BudgetError';
  readonly reason: GaveUp;

  constructor(reason: GaveUp) {
    super(`the check gave up (${reason})`);
    this.reason = reason;
  }
}

const itemsPerPoll = 4096;

export function checkpointOf(budget: Budget): Checkpoint {
  let items = 0;
  return () => {
    const reason = ++items % itemsPerPoll === 0 ? budget.giveUp(0) : undefined;
    if (reason !== undefined) throw new BudgetError(reason);
  };
}
