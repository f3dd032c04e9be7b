// Limits a quick search to work that is linear in the history. The search starts with a credit, and each operation that it gets
// further adds to it, up to a maximum. So it gives up soon where it is stuck, however long the history is.

import type { Limits } from '../linearizability/algorithm.ts';
import { Effort } from '../linearizability/search/effort.ts';

/** In configurations. */
const CREDIT_PER_OPERATION = 500;
const MAX_CREDIT = 2_000_000;
/** The maximum also follows the caller's limit, which is meant for the general search. */
const CREDIT_PER_ALLOWED = 8;
/** This many steps take about as long as a configuration of the general search. */
const STEPS_PER_CONFIGURATION = 16;

export class SearchCredit {
  readonly effort: Effort;
  readonly #max: number;
  #steps = 0;
  #furthest = 0;

  constructor(operationCount: number, { budget, configurations = Infinity }: Limits) {
    this.#max = Math.min(
      MAX_CREDIT,
      CREDIT_PER_ALLOWED * configurations,
      CREDIT_PER_OPERATION * operationCount,
    );
    this.effort = new Effort(budget, this.#max);
  }

  /** A step is a look at one operation. Throws SearchAborted when the credit or the budget has run out. */
  spend(steps: number): void {
    this.#steps += steps;
    this.effort.configurations = Math.ceil(this.#steps / STEPS_PER_CONFIGURATION);
    this.effort.spend(steps);
  }

  /** Notes that the search has got past this many operations. */
  reach(operationCount: number): void {
    if (operationCount <= this.#furthest) return;
    const { effort } = this;
    const earned = CREDIT_PER_OPERATION * (operationCount - this.#furthest);
    effort.maxConfigurations = Math.min(effort.maxConfigurations + earned, effort.configurations + this.#max);
    this.#furthest = operationCount;
  }

  /** Restores the full credit, for another search. */
  renew(): void {
    this.#furthest = 0;
    this.effort.maxConfigurations = this.effort.configurations + this.#max;
  }
}
