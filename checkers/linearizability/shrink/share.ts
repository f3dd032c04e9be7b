// The work that explaining may take once the verdict is known. It is counted in steps, so that a violation gets the same
// explanation on every machine. A step is one configuration of a search.

import type { Budget, GaveUp } from '../../checker.ts';
import type { Decision } from '../algorithm.ts';
import { decideKey } from '../portfolio.ts';
import type { Subhistory } from '../subhistory.ts';

/** A share is this many steps, this many passes over the operations, and as many configurations as the verdict took. */
const BASE_STEPS = 1_000_000;
const PASSES = 6;
/** What it costs to prepare an operation for a check. */
const STEPS_PER_OPERATION = 2;

export class Share implements Budget {
  readonly #budget: Budget;
  readonly #whole: Share | undefined;
  #stepsLeft: number;

  /** For a verdict that took this many operations and configurations. If `budget` is a share, the work also counts there. */
  static after(
    verdict: { readonly operations: number; readonly configurations: number },
    budget: Budget,
  ): Share {
    const { operations, configurations } = verdict;
    return new Share(BASE_STEPS + PASSES * STEPS_PER_OPERATION * operations + configurations, budget);
  }

  private constructor(steps: number, budget: Budget) {
    this.#stepsLeft = steps;
    this.#whole = budget instanceof Share ? budget : undefined;
    this.#budget = budget instanceof Share ? budget.#budget : budget;
  }

  giveUp(bytes: number): GaveUp | undefined {
    return this.#stepsLeft <= 0 ? 'time' : this.#budget.giveUp(bytes);
  }

  get isUsedUp(): boolean {
    return this.giveUp(0) !== undefined;
  }

  /** Half of what is left. What it does not use remains in this share. */
  half(): Share {
    return new Share(this.#stepsLeft / 2, this);
  }

  /** Undefined if the share is used up. */
  decide<State>(subhistory: Subhistory<State>, maxConfigurations = Infinity): Decision | undefined {
    if (this.isUsedUp) return undefined;
    const configurations = Math.min(maxConfigurations, this.#stepsLeft);
    const checked = decideKey(subhistory, { budget: this.#budget, configurations });
    this.#spend(STEPS_PER_OPERATION * subhistory.size + checked.configurations);
    return checked.decision;
  }

  #spend(steps: number): void {
    this.#stepsLeft -= steps;
    if (this.#whole !== undefined) this.#whole.#spend(steps);
  }
}
