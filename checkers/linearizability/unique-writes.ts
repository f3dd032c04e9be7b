// Checks registers whose written values are unique, in linear time plus a sort. Crashed operations add no cost.
//
// Based on Gibbons and Korach ("Testing shared memories", 1997, section 4.1: known read-mapping) and Golab, Li and
// Shah ("Analyzing consistency properties for fun and profit", 2011: zones), extended by cas and crashed operations.
//
// A value is *active* if a completed operation left or needed it. Its writer then took effect, even if it crashed,
// and if the writer is a cas, the value that it needed is active too. Active values form chains: each link is a cas,
// and the head is an overwrite or the initial value. All operations on the values of a chain are a *cluster*. They
// are contiguous in every order, because any other change among them would end the chain. Let F be the first
// completion in a cluster and S its last invocation. A legal order exists exactly if
// 0. every active value belongs to a chain, and no two active cas need the same value;
// 1. within a cluster, no operation completed before an operation with an earlier position in the chain began;
// 2. no two clusters c and d have both F(c) < S(d) and F(d) < S(c).
//
// The order then sorts the clusters by the smaller of F and S. Two clusters violate rule 2 exactly if, in this
// sorting, F of the later one is before S of the earlier one. Crashed operations whose value is not active can be
// left out, because no operation needs their value.

import type { Algorithm } from './algorithm.ts';
import { directAlgorithm } from './direct-algorithm.ts';
import { withDeletedState } from './single-delete.ts';
import { INITIAL, type Moves, NEVER, NONE } from './subhistory.ts';

export const uniqueWrites: Algorithm = directAlgorithm({
  name: 'unique-writes',
  applies: (subhistory) => {
    const moves = subhistory.moves();
    return moves !== undefined && hasUniqueWrites(withDeletedState(moves));
  },
  orderAt: (subhistory, end) => orderUntil(withDeletedState(subhistory.moves() as Moves), end + 1),
});

function hasUniqueWrites({ needs, leaves, completed, states }: Moves): boolean {
  const { isActive: isWritten } = columnsFor(states, 0);
  isWritten[INITIAL] = 1;
  for (let row = 0; row < needs.length; row++) {
    const written = leaves[row] as number;
    if (written === NONE) {
      if (needs[row] === NONE && completed[row] !== NEVER) return false;
    } else if (isWritten[written] === 1) return false;
    else isWritten[written] = 1;
  }
  return true;
}

/** Columns indexed by value, except `nextRead`. */
function makeColumns(states: number, rows: number) {
  const column = (): Int32Array => new Int32Array(states);
  return {
    /** The row of the value's writer, or NONE. */
    writer: column(),
    /** The first completion and the last invocation of the value's reads. */
    firstEnd: column(),
    lastStart: column(),
    /** The reads of a value as a linked list in order of invocation: the first read by value, the next read by row. */
    reads: column(),
    nextRead: new Int32Array(rows),
    /** For an active value: the value written by the cas that replaced it. */
    next: column(),
    isActive: new Uint8Array(states),
    /** By head of a cluster: F and S. */
    first: column(),
    last: column(),
  };
}

/** Columns up to this size are reused for the next key, or for a prefix of the same key during shrinking. */
const MAX_CACHED_SIZE = 1 << 20;
let cachedColumns = makeColumns(0, 0);

function columnsFor(states: number, rows: number): typeof cachedColumns {
  let columns = cachedColumns;
  if (columns.writer.length < states || columns.nextRead.length < rows) {
    columns = makeColumns(2 * states, 2 * rows);
    if (states < MAX_CACHED_SIZE && rows < MAX_CACHED_SIZE) cachedColumns = columns;
  }
  columns.isActive.fill(0, 0, states);
  return columns;
}

/** Operations that complete at `until` or later count as crashed. If there is no legal order, returns the position of an operation in the violation. */
export function orderUntil(moves: Moves, until: number): Int32Array | number {
  const { states, needs, leaves, invoked, completed } = moves;
  const columns = columnsFor(states, needs.length);
  const { writer, firstEnd, lastStart, reads, nextRead, next, isActive, first, last } = columns;
  const endOf = (row: number): number => {
    const end = completed[row] as number;
    return end < until ? end : NEVER;
  };
  for (const column of [writer, lastStart, reads, next]) column.fill(NONE, 0, states);
  firstEnd.fill(NEVER, 0, states);
  for (let row = needs.length - 1; row >= 0; row--) {
    if ((invoked[row] as number) >= until) continue;
    if (leaves[row] !== NONE) writer[leaves[row] as number] = row;
    else if (endOf(row) !== NEVER) {
      const value = needs[row] as number;
      nextRead[row] = reads[value] as number;
      reads[value] = row;
      lastStart[value] = Math.max(lastStart[value] as number, invoked[row] as number);
      firstEnd[value] = Math.min(firstEnd[value] as number, endOf(row));
    }
  }

  isActive[INITIAL] = 1;
  let active = 1;
  for (let value = 0; value < states; value++) {
    const row = writer[value] as number;
    if (reads[value] === NONE && (row === NONE || endOf(row) === NEVER)) continue;
    // The writers of all values before it in the chain took effect too.
    for (let at = value; isActive[at] === 0; active++) {
      isActive[at] = 1;
      const by = writer[at] as number;
      if (by === NONE) return firstEnd[at] as number;
      const from = needs[by] as number;
      if (from === NONE) continue;
      if (next[from] !== NONE) return invoked[by] as number;
      next[from] = at;
      at = from;
    }
  }

  // Sort keys: the smaller of F and S, combined with the head of the cluster in one number.
  const clusters = new Float64Array(active);
  let count = 0;
  let inClusters = 0;
  for (let head = 0; head < states; head++) {
    if (isActive[head] === 0 || (head !== INITIAL && needs[writer[head] as number] !== NONE)) continue;
    let firstOf = head === INITIAL ? -1 : NEVER;
    let lastOf = -1;
    for (let value = head; value !== NONE; value = next[value] as number) {
      inClusters++;
      const by = writer[value] as number;
      const end = by === NONE ? NEVER : endOf(by);
      if (end < lastOf) return lastOf;
      if (by !== NONE) lastOf = Math.max(lastOf, invoked[by] as number);
      if ((firstEnd[value] as number) < lastOf) return lastOf;
      firstOf = Math.min(firstOf, end, firstEnd[value] as number);
      lastOf = Math.max(lastOf, lastStart[value] as number);
    }
    first[head] = firstOf;
    last[head] = lastOf;
    clusters[count++] = (Math.min(firstOf, lastOf) + 1) * states + head;
  }
  // The remaining active values form a cycle of cas.
  if (inClusters < active) return 0;

  const sorted = clusters.subarray(0, count).sort();
  const order = new Int32Array(needs.length);
  let placed = 0;
  let latest = INITIAL;
  for (let i = 0; i < count; i++) {
    const head = (sorted[i] as number) % states;
    if (i > 0 && (first[head] as number) < (last[latest] as number))
      return Math.max(last[head] as number, last[latest] as number);
    if ((last[head] as number) > (last[latest] as number)) latest = head;
    for (let value = head; value !== NONE; value = next[value] as number) {
      if (value !== INITIAL) order[placed++] = writer[value] as number;
      for (let row = reads[value] as number; row !== NONE; row = nextRead[row] as number)
        order[placed++] = row;
    }
  }
  return placed === order.length ? order : order.subarray(0, placed);
}
