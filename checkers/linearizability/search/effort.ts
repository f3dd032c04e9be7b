// Counts the configurations and bytes of a search, and stops it when its budget is exhausted.

import type { Budget, GaveUp } from '../../checker.ts';

/** Thrown to stop a search. The search catches it. */
export class SearchAborted extends Error {
  readonly reason: GaveUp | 'limit';
  constructor(reason: GaveUp | 'limit') {
    super(reason);
    this.reason = reason;
  }
}

/** Number of steps between two checks of the budget. */
const STEPS_PER_POLL = 2048;

export class Effort {
  configurations = 0;
  /** Bytes in use. After giving up for memory: the bytes that would have been in use. */
  bytes = 0;
  readonly #budget: Budget;
  readonly #maxConfigurations: number;
  #steps = 0;

  /** `maxConfigurations`: give up with cause `limit` after this many configurations. */
  constructor(budget: Budget, maxConfigurations: number) {
    this.#budget = budget;
    this.#maxConfigurations = maxConfigurations;
  }

  /** Counts steps and regularly checks the budget. Throws {@link SearchAborted}. */
  spend(steps: number): void {
    this.#steps += steps;
    if (this.#steps < STEPS_PER_POLL) return;
    this.#steps = 0;
    if (this.configurations > this.#maxConfigurations) throw new SearchAborted('limit');
    this.allocate(0);
  }

  /** Call before memory is allocated. Throws {@link SearchAborted}. */
  allocate(bytes: number): void {
    this.bytes += bytes;
    const cause = this.#budget.giveUp(this.bytes);
    if (cause !== undefined) throw new SearchAborted(cause);
  }
}
