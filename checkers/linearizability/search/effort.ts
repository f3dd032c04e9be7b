// Counts the configurations and bytes of a search, and stops it when its budget is exhausted.

import type { Budget, GaveUp } from '../../checker.ts';
import type { Decision, Undecided } from '../algorithm.ts';

/** Thrown to stop a search. {@link Effort.decide} catches it. */
export class SearchAborted extends Error {
  readonly reason: GaveUp | 'limit';
  constructor(reason: GaveUp | 'limit') {
    super(reason);
    this.reason = reason;
  }
}

/** Number of steps between two checks of the budget. */
export const STEPS_PER_POLL = 2048;
/** The budget is also checked when the memory in use has grown by this factor. */
const GROWTH_PER_POLL = 1.05;

export class Effort {
  configurations = 0;
  /** Bytes in use. After giving up for memory: the bytes that would have been in use. */
  bytes = 0;
  /** The search gives up with cause `limit` after this many configurations. */
  maxConfigurations: number;
  /** Called whenever the steps lead to a check of the budget. */
  onPoll: (() => void) | undefined;
  readonly #budget: Budget;
  #steps = 0;
  #polledBytes = 0;

  constructor(budget: Budget, maxConfigurations: number) {
    this.#budget = budget;
    this.maxConfigurations = maxConfigurations;
  }

  /** Runs a search, which is undecided if it is aborted. */
  decide(search: () => Decision): Decision {
    try {
      return search();
    } catch (error) {
      if (!(error instanceof SearchAborted)) throw error;
      return this.undecided(error.reason);
    }
  }

  undecided(cause: Undecided['cause']): Undecided {
    return { validity: 'unknown', cause, bytes: this.bytes, configurations: this.configurations };
  }

  /** Counts steps and regularly checks the budget. Throws {@link SearchAborted}. */
  spend(steps: number): void {
    this.#steps += steps;
    if (this.#steps < STEPS_PER_POLL) return;
    this.#steps = 0;
    this.#poll();
    this.onPoll?.();
    if (this.configurations > this.maxConfigurations) throw new SearchAborted('limit');
  }

  /** Call before memory is allocated. Throws {@link SearchAborted}. */
  allocate(bytes: number): void {
    this.bytes += bytes;
    if (this.bytes >= this.#polledBytes * GROWTH_PER_POLL) this.#poll();
  }

  #poll(): void {
    this.#polledBytes = this.bytes;
    const cause = this.#budget.giveUp(this.bytes);
    if (cause !== undefined) throw new SearchAborted(cause);
  }
}
