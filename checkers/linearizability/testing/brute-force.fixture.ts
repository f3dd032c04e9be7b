// Tries every order, without memoization or reductions, for up to about ten operations. It shares no code with the
// search, so that it can serve as an independent reference.

import type { Operation } from '../../history/operation.ts';
import type { Model } from '../../model.ts';
import type { Start } from '../algorithm.ts';

export interface EveryOrder {
  readonly linearizable: boolean;
  /** A legal order with the maximum number of completed operations. */
  readonly longest: readonly Operation[];
}

/**
 * Whether the operations have a legal order from one of the states in `initials`. An operation can be next if no
 * remaining operation completed before its invocation. Crashed operations can be left out.
 */
export function everyOrder<State>(
  model: Model<State>,
  operations: readonly Operation[],
  initials: readonly State[] = [model.init()],
): EveryOrder {
  const isPlaced = new Uint8Array(operations.length);
  const order: Operation[] = [];
  let longest: readonly Operation[] = [];
  let maxCompleted = -1;

  function extend(state: State, completed: number): boolean {
    if (completed > maxCompleted) {
      maxCompleted = completed;
      longest = order.slice();
    }
    let firstEnd = Infinity;
    for (let row = 0; row < operations.length; row++) {
      const { completedAt } = operations[row] as Operation;
      if (isPlaced[row] === 0 && completedAt < firstEnd) firstEnd = completedAt;
    }
    if (firstEnd === Infinity) return true;
    for (let row = 0; row < operations.length; row++) {
      const operation = operations[row] as Operation;
      if (isPlaced[row] === 1 || operation.invokedAt > firstEnd) continue;
      const step = model.step(state, operation.call, operation.result);
      if (!step.ok) continue;
      isPlaced[row] = 1;
      order.push(operation);
      if (extend(step.state, completed + (operation.completedAt === Infinity ? 0 : 1))) return true;
      order.pop();
      isPlaced[row] = 0;
    }
    return false;
  }

  const linearizable = initials.some((state) => extend(state, 0));
  return { linearizable, longest };
}

/** Whether the operations have a legal order, by brute force. For up to about ten operations. */
export function hasSomeOrder<State>(
  model: Model<State>,
  operations: readonly Operation[],
  start: Start,
): boolean {
  const any = start === 'any' && model.move === undefined ? model.fromAnyState?.() : undefined;
  if (any !== undefined) return everyOrder(any, operations).linearizable;
  const initials = start === 'any' ? everyInitial(model, operations) : [model.init()];
  return everyOrder(model, operations, initials).linearizable;
}

/**
 * Sufficient initial states for a start in any state, in models with moves: every state that some operation needs, and one
 * more. For operations that forbid a state, the other states they name are included, since at least one of these is
 * forbidden by no operation.
 */
export function everyInitial<State>(model: Model<State>, operations: readonly Operation[]): State[] {
  const needed = operations.flatMap(({ call, result }) => {
    const { needs, forbids } = model.move?.(call, result) ?? {};
    if (forbids !== undefined) return [forbids.other];
    return needs === undefined ? [] : [needs.state];
  });
  return [model.init(), ...needed];
}
