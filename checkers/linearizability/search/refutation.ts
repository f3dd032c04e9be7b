// Ways to prove that a search is stuck for good, without trying every order of all that came before. A model that can start from any
// state has only the last operations checked. For others, the states that are possible at all take their place.

import type { Budget } from '../../checker.ts';
import type { Operation } from '../../history/operation.ts';
import type { Model } from '../../model.ts';
import { fromAnyState, fromEachState } from '../any-state.ts';
import { prefix, suffix } from '../shrink/subhistories.ts';
import { type Subhistory, subhistoryOf } from '../subhistory.ts';
import type { Effort } from './effort.ts';
import { search } from './layered-search.ts';
import { PossibleStates } from './possible-states.ts';
import { type Timeline, timelineOf } from './timeline.ts';
import type { UnreadFields } from './unread-fields.ts';

/** The numbers of last operations that are checked, and the configuration limit for each. */
const WINDOW_SIZES = [8, 32, 128, 512];
const CONFIGURATIONS_PER_WINDOW = 100_000;

export class Refutation<State> {
  readonly #subhistory: Subhistory<State>;
  readonly #effort: Effort;
  readonly #budget: Budget;
  readonly #unread: UnreadFields | undefined;
  #possibleStates: PossibleStates<State> | undefined;

  constructor(subhistory: Subhistory<State>, effort: Effort, budget: Budget, unread?: UnreadFields) {
    this.#subhistory = subhistory;
    this.#effort = effort;
    this.#budget = budget;
    this.#unread = unread;
  }

  /** Whether the history as known at this position has no order. Throws as {@link PossibleStates.refutes} does. */
  refutesPrefix(end: number): boolean {
    const { model } = this.#subhistory;
    const known = prefix(model, this.#subhistory.operations(), end);
    if (fromAnyState(model) !== undefined) return this.#hasInvalidWindow(known);
    const timeline = timelineOf(subhistoryOf(model, known), this.#unread);
    return new PossibleStates(model, timeline, this.#effort).refutes(timeline.events.length - 1);
  }

  /** Whether no order gets past this event of the whole history, at position `end`. Each call continues the work of the last. */
  refutes(timeline: Timeline, event: number, end: number): boolean {
    const { model } = this.#subhistory;
    if (fromAnyState(model) !== undefined) return this.refutesPrefix(end);
    this.#possibleStates ??= new PossibleStates(model, timeline, this.#effort);
    return this.#possibleStates.refutes(event);
  }

  #hasInvalidWindow(known: readonly Operation[]): boolean {
    const { model } = this.#subhistory;
    const ends = known
      .map(({ completedAt }) => completedAt)
      .filter((position) => position < Infinity)
      .sort((a, b) => b - a);
    const limits = {
      budget: this.#budget,
      configurations: CONFIGURATIONS_PER_WINDOW,
      width: Infinity,
      isUnlimited: true,
    };
    return WINDOW_SIZES.some((size) => {
      const window = suffix(model, known, ends[size] ?? 0);
      const isInvalid = (from: Model<unknown>): boolean =>
        search(from, timelineOf(subhistoryOf(from, window)), limits).validity === 'invalid';
      return fromEachState(model, window)?.every(isInvalid) === true;
    });
  }
}
