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

/** The numbers of last operations that are checked, and the configuration limit for each. */
const WINDOW_SIZES = [8, 32, 128, 512];
const CONFIGURATIONS_PER_WINDOW = 100_000;

/** Returns whether no order gets past the completion at this position. Throws as {@link PossibleStates.refutes} does. */
export type Refute = (end: number) => boolean;

/** `timeline` covers the whole subhistory. Only models that cannot start from any state need it. */
export function refuterOf<State>(
  subhistory: Subhistory<State>,
  timeline: () => Timeline,
  effort: Effort,
  budget: Budget,
): Refute {
  const { model } = subhistory;
  if (fromAnyState(model) !== undefined)
    return (end) => hasInvalidWindow(model, prefix(model, subhistory.operations(), end), budget);
  let states: PossibleStates<State> | undefined;
  // Open calls keep their results, because a custom model may learn a call's effect only from its result.
  return (end) => {
    const row = subhistory.operations().findIndex(({ completedAt }) => completedAt === end);
    states ??= new PossibleStates(model, timeline(), effort);
    return states.refutes(timeline().end[row]!);
  };
}

function hasInvalidWindow<State>(model: Model<State>, known: readonly Operation[], budget: Budget): boolean {
  const ends = known
    .map(({ completedAt }) => completedAt)
    .filter((position) => position < Infinity)
    .sort((a, b) => b - a);
  const limits = {
    budget,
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
