// Sorts transactions so that each follows what it must follow: its session, what it read from, and other known predecessors.

import type { TransactionTable } from '../transaction-table.ts';
import type { RegisterReads } from './register-reads.ts';

/** By transaction: others that must come before it. */
export type Predecessors = ReadonlyMap<number, readonly number[]>;

/** Depth first in row order, which is completion order. Returns undefined if there is a cycle. */
export function orderByReads(
  { size, isWrite, firstOp }: TransactionTable,
  { source, transactionOf, committed }: RegisterReads,
  before: Int32Array,
  others: Predecessors,
): Int32Array | undefined {
  const order = new Int32Array(size);
  const state = new Uint8Array(size);
  const cursors = new Int32Array(size);
  const path: number[] = [];
  let count = 0;
  for (let root = 0; root < size; root++) {
    if (committed[root] === 0 || state[root] !== 0) continue;
    path.push(root);
    state[root] = 1;
    while (path.length > 0) {
      const t = path.at(-1)!;
      const next = nextPredecessor(t);
      if (next === -2) return undefined;
      if (next >= 0) {
        state[next] = 1;
        path.push(next);
        continue;
      }
      state[t] = 2;
      order[count++] = t;
      path.pop();
    }
  }
  return order.subarray(0, count);

  /**
   * The next predecessor that is not in the order yet; -1 if there is none; -2 if it is itself waiting for
   * `t`.
   */
  function nextPredecessor(t: number): number {
    const start = firstOp[t]!;
    const ops = firstOp[t + 1]! - start;
    const more = others.size === 0 ? undefined : others.get(t);
    for (;;) {
      const cursor = cursors[t]!++;
      let other = -1;
      if (cursor < ops) {
        const op = start + cursor;
        if (isWrite[op] === 0 && source[op]! >= 0) other = transactionOf[source[op]!]!;
      } else if (cursor === ops) other = before[t]!;
      else {
        const known = more?.[cursor - ops - 1];
        if (known === undefined) return -1;
        other = known;
      }
      if (other < 0) continue;
      if (state[other] === 1) return -2;
      if (state[other] === 0) return other;
    }
  }
}
