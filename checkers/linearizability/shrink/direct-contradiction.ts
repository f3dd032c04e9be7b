// Finds violations that one or two operations prove, without a search. Most violations are of this kind. Requires a
// model with moves.

import type { RegisterShape } from '../../counterexample.ts';
import type { Operation } from '../../history/operation.ts';
import type { Model } from '../../model.ts';
import type { Start } from '../algorithm.ts';

export interface Contradiction {
  readonly shape: RegisterShape;
  /** Sorted by invocation. They include the culprit and are not linearizable from `start`. */
  readonly operations: readonly Operation[];
  readonly start: Start;
}

type Key = string | number | undefined;

/** The keys of the state that the operation needs, and of the state that it leaves if that is a different one. */
export function stateKeys<State>(
  model: Model<State>,
  { call, result }: Operation,
): { needs: Key; leaves: Key } {
  const move = model.move?.(call, result) ?? {};
  const needs = move.needs && model.key(move.needs.state);
  const leaves = move.leaves && model.key(move.leaves.state);
  return { needs, leaves: leaves === needs ? undefined : leaves };
}

/** Whether the operation completed although its result is legal in no state. */
export function isImpossible<State>(model: Model<State>, { call, result }: Operation): boolean {
  const needs = model.move?.(call, result).needs;
  return result !== undefined && needs !== undefined && !model.step(needs.state, call, result).ok;
}

/** The operations that leave the state that `seen` needs. */
export function sourcesOf<State>(
  model: Model<State>,
  operations: readonly Operation[],
  seen: Operation,
): Operation[] {
  const { needs } = stateKeys(model, seen);
  return operations.filter(
    (one) => one.id !== seen.id && needs !== undefined && stateKeys(model, one).leaves === needs,
  );
}

/**
 * One or two operations, including the culprit, that prove that `operations` have no order; undefined if it takes
 * more. Let v be the value that the culprit observed.
 * - No operation leaves v, and it was not the initial value: the culprit alone.
 * - v was produced only once, and two successful cas operations replaced it: these two.
 * - An operation x completed before the culprit began, and v had been replaced by then: every operation that leaves
 *   v took effect before x began, and x left or observed another value; or v was produced only once, and x is a cas
 *   that replaced it. The culprit and x then have no order from any state. The latest acknowledged write is preferred
 *   to the latest observation, because it is easier to understand.
 */
export function directContradiction<State>(
  model: Model<State>,
  operations: readonly Operation[],
  culprit: Operation,
): Contradiction | undefined {
  const { needs: seen, leaves: produced } = stateKeys(model, culprit);
  if (seen === undefined) return undefined;
  const alone = { operations: [culprit], start: 'initial' } as const;
  if (isImpossible(model, culprit)) return { ...alone, shape: 'other' };
  const sources = sourcesOf(model, operations, culprit);
  const wasInitial = model.key(model.init()) === seen;
  if (sources.length === 0 && !wasInitial) return { ...alone, shape: 'never-written' };
  const pair = (shape: RegisterShape, other: Operation | undefined): Contradiction | undefined =>
    other && { shape, operations: [other, culprit].sort((a, b) => a.invokedAt - b.invokedAt), start: 'any' };
  const wasProducedOnce = sources.length + (wasInitial ? 1 : 0) === 1;
  const others = operations.filter(({ id, result }) => id !== culprit.id && result !== undefined);
  const observers = wasProducedOnce ? others.filter((one) => stateKeys(model, one).needs === seen) : [];
  const rival = latest(observers.filter((one) => stateKeys(model, one).leaves !== undefined));
  if (produced !== undefined && rival !== undefined) return pair('double-cas', rival);
  // An observed operation has taken effect, even if it has not completed.
  const firstSeen = observers.reduce((end, { completedAt }) => Math.min(end, completedAt), Infinity);
  const writtenBy = sources.reduce(
    (end, { completedAt }) => Math.max(end, Math.min(completedAt, firstSeen)),
    -1,
  );
  const newer = others.filter((one) => {
    if (one.completedAt >= culprit.invokedAt || (one.invokedAt <= writtenBy && !wasProducedOnce))
      return false;
    const { needs, leaves } = stateKeys(model, one);
    return (leaves ?? needs ?? seen) !== seen && (one.invokedAt > writtenBy || needs === seen);
  });
  const write = latest(newer.filter((one) => stateKeys(model, one).leaves !== undefined));
  return pair('stale-read', write) ?? pair('reads-backwards', latest(newer));
}

function latest(operations: readonly Operation[]): Operation | undefined {
  return operations.reduce<Operation | undefined>(
    (last, one) => (last === undefined || one.completedAt > last.completedAt ? one : last),
    undefined,
  );
}
