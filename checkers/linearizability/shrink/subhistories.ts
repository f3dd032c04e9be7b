// Selections of operations that are linearizable whenever the whole history is. Only these can be used to shrink a
// counterexample.

import type { Operation } from '../../history/operation.ts';
import type { Model } from '../../model.ts';
import { independentIdSets } from '../partition-object.ts';

/**
 * The history as known at this position: without operations invoked later, and without the results of open
 * operations.
 */
export function prefix<State>(
  model: Model<State>,
  operations: readonly Operation[],
  end: number,
): Operation[] {
  return between(model, operations, -1, end);
}

/**
 * The history from this position on, with an unknown state at its start: operations that completed earlier are
 * removed, and operations that were open may have taken effect before or after the position.
 */
export function suffix<State>(
  model: Model<State>,
  operations: readonly Operation[],
  start: number,
): Operation[] {
  return between(model, operations, start, Infinity);
}

/** A {@link suffix} and a {@link prefix} at once. */
export function between<State>(
  model: Model<State>,
  operations: readonly Operation[],
  start: number,
  end: number,
): Operation[] {
  const kept: Operation[] = [];
  // A loop, because shrinking calls this dozens of times, and `flatMap` takes ten times as long.
  for (const operation of operations) {
    const { invokedAt, completedAt } = operation;
    if (completedAt < start || invokedAt > end) continue;
    if (invokedAt >= start && completedAt <= end) kept.push(operation);
    else if (!model.isObserver(operation.call, operation.result)) kept.push(withoutResult(operation));
  }
  return kept;
}

export function withoutResult(operation: Operation): Operation {
  const { result: _, ...invoked } = operation;
  return { ...invoked, completedAt: Infinity };
}

/**
 * Sets of operation ids that can each be removed, alone or together with other sets, without making a linearizable
 * history not linearizable:
 * - an observer, because it only adds a constraint to an order;
 * - a write of a state that no operation needs, because operations after it in an order do not depend on the state;
 * - a whole value, that is, all operations that need or leave a state, if none of them also needs or leaves another
 *   state. In an order they form blocks that can be removed.
 *
 * The last two do not apply to changes that began before the end of an operation that forbids a state.
 *
 * A write of a state that some operation needs must stay, since removing it could make a linearizable history
 * invalid. Without `move` the needs of calls are unknown. Then only observers, independent parts of the object, and
 * the sets provided by its type can be removed.
 */
export function removable<State>(
  model: Model<State>,
  operations: readonly Operation[],
): ReadonlySet<number>[] {
  const typeSpecific = model.type?.removable?.(operations) ?? [];
  if (model.move === undefined) {
    const observers = operations.filter(({ call, result }) => model.isObserver(call, result));
    return [
      ...observers.map(({ id }) => new Set([id])),
      ...independentIdSets(model, operations),
      ...typeSpecific,
    ];
  }
  let lastForbidding = -1;
  const moves = operations.map(({ id, call, result, invokedAt, completedAt }) => {
    const { needs, leaves, forbids } = model.move?.(call, result) ?? {};
    if (forbids !== undefined) lastForbidding = Math.max(lastForbidding, completedAt);
    return { id, invokedAt, from: needs && model.key(needs.state), to: leaves && model.key(leaves.state) };
  });
  const needed = new Set(moves.map(({ from }) => from));
  const linked = new Set<string | number | undefined>([undefined]);
  const values = new Map<string | number | undefined, Set<number>>();
  const single: Set<number>[] = [];
  for (const { id, invokedAt, from, to } of moves) {
    const isFixed = to !== undefined && invokedAt < lastForbidding;
    if (to === undefined || (!needed.has(to) && !isFixed)) single.push(new Set([id]));
    for (const value of [from, to]) {
      if (isFixed || (from !== undefined && to !== undefined)) linked.add(value);
      values.set(value, (values.get(value) ?? new Set()).add(id));
    }
  }
  const whole = [...values].filter(([value, ids]) => !linked.has(value) && ids.size > 1);
  return [...single, ...whole.map(([, ids]) => ids), ...typeSpecific];
}
