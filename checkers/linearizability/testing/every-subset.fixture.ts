// An independent reference for up to sixteen operations, where trying every order takes too long: dynamic programming
// over the sets of placed operations. It shares no code with the searches or with the brute force, which does not use
// keys of states.

import type { Operation } from '../../history/operation.ts';
import type { Model } from '../../model.ts';

const MAX_OPERATIONS = 16;

/** Whether the operations have a legal order. Throws a RangeError for more than sixteen operations. */
export function everySubset<State>(model: Model<State>, operations: readonly Operation[]): boolean {
  const count = operations.length;
  if (count > MAX_OPERATIONS)
    throw new RangeError(`${count} operations; at most ${MAX_OPERATIONS} can be tried in every subset`);
  /** For each operation, a bit set of the operations that completed before its invocation and must come before it. */
  const before = operations.map(({ invokedAt }) => bits(operations, (one) => one.completedAt < invokedAt));
  const completed = bits(operations, ({ completedAt }) => completedAt !== Infinity);
  /** For each set of operations, the final states of all legal orders of the set, by key. */
  const ends: (Map<string | number, State> | undefined)[] = [
    new Map([[model.key(model.init()), model.init()]]),
  ];
  for (let placed = 0; placed < 1 << count; placed++) {
    const states = ends[placed];
    if (states === undefined) continue;
    if ((placed & completed) === completed) return true;
    // Every subset has a smaller number than its supersets, so all final states of this set are known by now.
    ends[placed] = undefined;
    for (const [i, { call, result }] of operations.entries()) {
      const bit = 1 << i;
      const needed = before[i] as number;
      if ((placed & bit) !== 0 || (placed & needed) !== needed) continue;
      for (const state of states.values()) {
        const step = model.step(state, call, result);
        if (!step.ok) continue;
        ends[placed | bit] ??= new Map();
        ends[placed | bit]?.set(model.key(step.state), step.state);
      }
    }
  }
  return false;
}

function bits(operations: readonly Operation[], has: (operation: Operation) => boolean): number {
  return operations.reduce((sum, operation, i) => (has(operation) ? sum | (1 << i) : sum), 0);
}
