// Computes the values that a majority has reached.

import type { NodeId } from '../messages.ts';

type IsQuorum = (count: number, members: number) => boolean;

/** The highest value that a quorum of every set has reached (§6). */
export function reachedByAll(
  sets: readonly (readonly NodeId[])[],
  valueOf: (id: NodeId) => number,
  isQuorum: IsQuorum,
): number {
  let min = Number.POSITIVE_INFINITY;
  for (const set of sets) {
    const falling: number[] = [];
    for (const id of set) insert(falling, valueOf(id));
    min = Math.min(min, reachedIn(falling, isQuorum));
  }
  return min;
}

function reachedIn(falling: readonly number[], isQuorum: IsQuorum): number {
  for (let i = 0; i < falling.length; i++) {
    if (isQuorum(i + 1, falling.length)) return falling[i] as number;
  }
  return 0;
}

/** Insertion sort: there are only a few values, and this runs for every message. */
function insert(falling: number[], value: number): void {
  let at = falling.length;
  for (; at > 0 && (falling[at - 1] as number) < value; at--) falling[at] = falling[at - 1] as number;
  falling[at] = value;
}
