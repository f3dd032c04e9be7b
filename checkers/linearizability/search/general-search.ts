// The search for a legal order that works for every model.

import type { Budget } from '../../checker.ts';
import type { Operation } from '../../history/operation.ts';
import type { Model } from '../../model.ts';
import type { Algorithm, Decision, Limits } from '../algorithm.ts';
import { fromAnyState, fromEachState } from '../any-state.ts';
import { between } from '../shrink/subhistories.ts';
import { type Subhistory, subhistoryOf } from '../subhistory.ts';
import { Effort } from './effort.ts';
import { search } from './layered-search.ts';
import { PossibleStates } from './possible-states.ts';
import { searchInTurns } from './take-turns.ts';
import { type Timeline, timelineOf } from './timeline.ts';
import { ObserverChangedState } from './transitions.ts';
import { FieldWasRead, UnreadFields } from './unread-fields.ts';

/** The number of configurations kept in each layer. */
const INITIAL_BEAM_WIDTH = 6;
/**
 * When the search is stuck, the operations just before that position are checked separately, if the model can start from any state.
 * These are the window sizes, and the configuration limit for each.
 */
const WINDOW_SIZES = [8, 32, 128, 512];
const CONFIGURATIONS_PER_WINDOW = 100_000;

export const generalSearch: Algorithm = { name: 'search', applies: () => true, decide };

function decide<State>(subhistory: Subhistory<State>, limits: Limits): Decision {
  const simplify = subhistory.model.type?.simplify;
  if (simplify === undefined) {
    const unread = new UnreadFields(subhistory.model.readsFields ? subhistory.operations() : []);
    return searchAndRevise(subhistory, limits, unread);
  }
  const effort = new Effort(limits.budget, Infinity);
  const poll = (): void => effort.spend(1);
  return effort.decide(() => searchRows(simplify(subhistory.operations(), poll), limits));
}

/** The search starts again if the model reads another field, or if an observer turns out to change the state. */
function searchAndRevise<State>(
  subhistory: Subhistory<State>,
  limits: Limits,
  unread: UnreadFields,
): Decision {
  try {
    return searchRows(subhistory, limits, unread);
  } catch (error) {
    if (error instanceof FieldWasRead) return searchAndRevise(subhistory, limits, unread);
    if (!(error instanceof ObserverChangedState)) throw error;
    const { model } = subhistory;
    const isObserver: typeof model.isObserver = (call, result) =>
      result === undefined && model.isObserver(call, result);
    return searchAndRevise(subhistoryOf({ ...model, isObserver }, subhistory.operations()), limits, unread);
  }
}

function searchRows<State>(subhistory: Subhistory<State>, limits: Limits, unread?: UnreadFields): Decision {
  const { model } = subhistory;
  const timeline = timelineOf(subhistory, unread);
  const completionAt = (event: number): number =>
    subhistory.operation((timeline.events[event] as number) >> 1).completedAt;
  const effort = new Effort(limits.budget, Infinity);
  let possibleStates: PossibleStates<State> | undefined;
  const isHopeless = (event: number): boolean => {
    if (fromAnyState(model) === undefined)
      return (possibleStates ??= new PossibleStates(model, timeline, effort)).refutes(event);
    return WINDOW_SIZES.some((size) => {
      const first = earlierCompletion(timeline, event, size);
      const start = first === undefined ? 0 : completionAt(first);
      const window = between(model, subhistory.operations(), start, completionAt(event));
      return hasNoOrderFromAnyState(model, window, limits.budget);
    });
  };
  const found = searchInTurns(model, timeline, { ...limits, width: INITIAL_BEAM_WIDTH, isHopeless });
  const decision = { ...found, configurations: found.configurations + effort.configurations };
  if (decision.validity === 'valid' || decision.reached === undefined) return decision;
  const reached = completionAt(decision.reached);
  if (decision.validity === 'unknown') return { ...decision, reached };
  // In models without moves, the violation may depend on results that were recorded after this position.
  return { ...decision, reached, by: model.move === undefined ? Infinity : reached };
}

/** The event of the completion that is `count` completions before this event; undefined if there are fewer. */
function earlierCompletion({ events }: Timeline, event: number, count: number): number | undefined {
  for (let at = event - 1, left = count; at >= 0; at--)
    if ((events[at]! & 1) === 1 && --left === 0) return at;
  return undefined;
}

function hasNoOrderFromAnyState<State>(
  model: Model<State>,
  window: readonly Operation[],
  budget: Budget,
): boolean {
  const limits = { budget, configurations: CONFIGURATIONS_PER_WINDOW, width: Infinity, isUnlimited: true };
  const isInvalid = (from: Model<unknown>): boolean =>
    search(from, timelineOf(subhistoryOf(from, window)), limits).validity === 'invalid';
  return fromEachState(model, window)?.every(isInvalid) === true;
}
