// Improves a guessed order. A transaction that only reads misses the fewest writes if it runs as early as it can. Otherwise each read
// of a replica that lags far behind would have to be compared with all writes since.

import type { Precedence } from '../graph/precedence.ts';
import type { TransactionTable } from '../transaction-table.ts';

/** Moves each transaction that only reads to just after its last predecessor. The others keep their order. */
export function withEarlyReads(
  { firstOp, isWrite }: TransactionTable,
  { previous, predecessors: { first, next, item } }: Precedence,
  order: Int32Array,
): Int32Array {
  /** By transaction: the number of writers that are at or before it in the new order. */
  const slot = new Int32Array(order.length);
  const slotStart = new Int32Array(order.length + 2);
  let writers = 0;
  for (let i = 0; i < order.length; i++) {
    const t = order[i]!;
    let op = firstOp[t]!;
    while (op < firstOp[t + 1]! && isWrite[op] === 0) op++;
    if (op < firstOp[t + 1]!) slot[t] = ++writers;
    else {
      if (previous[t]! >= 0) slot[t] = slot[previous[t]!]!;
      for (let at = first[t]!; at >= 0; at = next[at]!) slot[t] = Math.max(slot[t]!, slot[item[at]!]!);
    }
    slotStart[slot[t]! + 1]!++;
  }
  for (let i = 0; i < writers; i++) slotStart[i + 1]! += slotStart[i]!;
  const sorted = new Int32Array(order.length);
  for (let i = 0; i < order.length; i++) sorted[slotStart[slot[order[i]!]!]!++] = order[i]!;
  return sorted;
}
