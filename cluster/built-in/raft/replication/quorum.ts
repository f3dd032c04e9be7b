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
    const descending: number[] = [];
    for (const id of set) insert(descending, valueOf(id));
    min = Math.min(min, reachedIn(descending, isQuorum));
  }
  return min;
}

function reachedIn(descending: readonly number[], isQuorum: IsQuorum): number {
  for (let i = 0; i < descending.length; i++) {
    if (isQuorum(i + 1, descending.length)) return descending[i] as number;
  }
  return 0;
}

/** Insertion sort: there are only a few values, and this runs for every message. */
function insert(descending: number[], value: number): void {
  let at = descending.length;
  for (; at > 0 && (descending[at - 1] as number) < value; at--)
    descending[at] = descending[at - 1] as number;
  descending[at] = value;
}
