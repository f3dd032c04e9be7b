// The interface for algorithms that check a subhistory, and the decisions that they return.

import type { Budget, GaveUp } from '../checker.ts';
import type { Subhistory } from './subhistory.ts';

export interface Limits {
  readonly budget: Budget;
  /** Give up with cause `limit` after this many configurations. */
  readonly configurations?: number;
  /**
   * Each invocation or completion that the search gets past raises that limit by this much.
   * @internal
   */
  readonly configurationsPerEvent?: number;
  /**
   * Where an earlier algorithm gave up; see {@link Undecided.reached}.
   * @internal
   */
  readonly stuckAt?: number | undefined;
}

export interface Algorithm {
  readonly name: string;
  /** Whether the preconditions hold. The algorithm then decides correctly in both directions, or gives up. */
  applies<State>(subhistory: Subhistory<State>): boolean;
  decide<State>(subhistory: Subhistory<State>, limits: Limits): Decision;
  /**
   * Whether the history as known at this position has no legal order; undefined if it is not decided. Only in algorithms
   * without a search.
   */
  isInvalidAt?<State>(subhistory: Subhistory<State>, end: number): boolean | undefined;
}

export interface KeyDecision {
  readonly decision: Decision;
  /** The algorithm that decided, or the last one that gave up. */
  readonly algorithm: string;
  /** Total number of configurations searched, including by algorithms that gave up. */
  readonly configurations: number;
}

export type Decision = Valid | Invalid | Undecided;

export interface Valid {
  readonly validity: 'valid';
  /** Rows in a legal order: all completed operations, and the crashed operations that took effect. */
  readonly order: ArrayLike<number>;
  readonly configurations: number;
}

export interface Invalid {
  readonly validity: 'invalid';
  /** The operations that completed before this position in the history have a legal order. Absent: unknown. */
  readonly reached?: number;
  /** The history has no legal order once the completion at this position is included. Absent: the last completion. */
  readonly by?: number;
  /** A hint: the invocation or completion of an operation that probably ends the shortest prefix with no legal order. */
  readonly near?: number;
  readonly configurations: number;
}

/** Where the search starts: in the model's initial state, or in any state. */
export type Start = 'initial' | 'any';

export interface Undecided {
  readonly validity: 'unknown';
  /** `limit`: the configuration limit was reached, not the budget. */
  readonly cause: GaveUp | 'limit';
  readonly bytes: number;
  /**
   * The position of the first completion that no order has got past.
   * @internal
   */
  readonly reached?: number | undefined;
  readonly configurations: number;
}
