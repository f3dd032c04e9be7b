// Verifies the certificate of a valid verdict: an order of the operations that respects real time and the model.
// Independent of the algorithms, and shares no code with them.

import type { Subhistory } from './subhistory.ts';

/**
 * Describes the first error in `order` (rows) as a linearization, or returns undefined. A linearization contains each
 * completed operation exactly once, crashed operations at most once, and nothing else. No operation comes after one
 * that was invoked after its completion, and each step is legal.
 */
export function findOrderError<State>(
  subhistory: Subhistory<State>,
  order: ArrayLike<number>,
): string | undefined {
  const { size } = subhistory;
  const replay = subhistory.replay?.() ?? replayOf(subhistory);
  const isPlaced = new Uint8Array(size);
  let latest = -1;
  for (let i = 0; i < order.length; i++) {
    const row = order[i] ?? -1;
    if (!(row >= 0 && row < size)) return `row ${row} is not in the subhistory`;
    if (isPlaced[row] === 1) return `operation ${subhistory.operation(row).id} is placed twice`;
    isPlaced[row] = 1;
    if (replay.completedAt(row) < latest) {
      return `operation ${subhistory.operation(row).id} is placed after one that was invoked only after it had completed`;
    }
    const invoked = replay.invokedAt(row);
    if (invoked > latest) latest = invoked;
    if (!replay.step(row)) return `operation ${subhistory.operation(row).id} is not legal at its position`;
  }
  for (let row = 0; row < size; row++) {
    if (isPlaced[row] === 1 || replay.completedAt(row) === Infinity) continue;
    return `operation ${subhistory.operation(row).id} completed but is not in the order`;
  }
  return undefined;
}

/** Replays the operations of a subhistory from the initial state. */
export interface Replay {
  invokedAt(row: number): number;
  /** Infinity if the outcome is unknown. */
  completedAt(row: number): number;
  /** Applies the next operation and returns whether it was legal. */
  step(row: number): boolean;
}

export function replayOf<State>(subhistory: Subhistory<State>): Replay {
  const { model } = subhistory;
  const apply = model.type?.makeMutable?.();
  let state = model.init();
  return {
    invokedAt: (row) => subhistory.operation(row).invokedAt,
    completedAt: (row) => subhistory.operation(row).completedAt,
    step: (row) => {
      if (apply !== undefined) return apply(subhistory.operation(row));
      const { call, result } = subhistory.operation(row);
      const step = model.step(state, call, result);
      if (step.ok) state = step.state;
      return step.ok;
    },
  };
}
