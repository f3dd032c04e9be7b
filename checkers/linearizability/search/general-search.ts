// The search for a legal order that works for every model.

import type { Algorithm, Decision, Limits } from '../algorithm.ts';
import { type Subhistory, subhistoryOf } from '../subhistory.ts';
import { Effort } from './effort.ts';
import { refuterOf } from './refutation.ts';
import { searchInTurns } from './take-turns.ts';
import { type Timeline, timelineOf } from './timeline.ts';
import { ObserverChangedState } from './transitions.ts';
import { FieldWasRead, UnreadFields } from './unread-fields.ts';

/** The number of configurations kept in each layer. */
const INITIAL_BEAM_WIDTH = 6;
/** In a key of this length, a refutation where an earlier algorithm was stuck costs less than a search up to there. */
const LONG_KEY_OPERATIONS = 1_000;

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
  const { model, size } = subhistory;
  const { stuckAt, configurations = Infinity, configurationsPerEvent = 0 } = limits;
  const effort = new Effort(limits.budget, configurations + configurationsPerEvent * 2 * size);
  let madeTimeline: Timeline | undefined;
  const timeline = (): Timeline => (madeTimeline ??= timelineOf(subhistory, unread));
  const completionAt = (event: number): number =>
    subhistory.operation((timeline().events[event] as number) >> 1).completedAt;
  // In models without moves, the violation may depend on results that were recorded after this position.
  const invalidAt = (reached: number, spent: number): Decision => ({
    validity: 'invalid',
    reached,
    by: model.move === undefined ? Infinity : reached,
    configurations: spent,
  });
  const refute = refuterOf(subhistory, timeline, effort, limits.budget);
  return effort.decide(() => {
    if (stuckAt !== undefined && size >= LONG_KEY_OPERATIONS && refute(stuckAt))
      return invalidAt(stuckAt, effort.configurations);
    const isHopeless = (event: number): boolean => refute(completionAt(event));
    const found = searchInTurns(model, timeline(), { ...limits, width: INITIAL_BEAM_WIDTH, isHopeless });
    const spent = found.configurations + effort.configurations;
    if (found.validity === 'invalid') return invalidAt(completionAt(found.reached ?? 0), spent);
    if (found.validity === 'valid' || found.reached === undefined) return { ...found, configurations: spent };
    return { ...found, reached: completionAt(found.reached), configurations: spent };
  });
}
