// The order in which each client ran its transactions.

import type { TransactionTable } from './transaction-table.ts';

/** By transaction: the committed one that the same process ran just before, or -1. */
export function sessionPredecessors(table: TransactionTable, committed: Uint8Array): Int32Array {
  const { size, process } = table;
  const last = new Map<number, number>();
  const before = new Int32Array(size).fill(-1);
  const at = transactionsByEvent(table, committed);
  for (let event = 0; event < at.length; event++) {
    const row = at[event]!;
    if (row < 0) continue;
    before[row] = last.get(process[row]!) ?? -1;
    last.set(process[row]!, row);
  }
  return before;
}

/** By event: the committed transaction that it invokes, or -1. */
function transactionsByEvent({ size, invoked, events }: TransactionTable, committed: Uint8Array): Int32Array {
  const rows = new Int32Array(events).fill(-1);
  for (let t = 0; t < size; t++) if (committed[t] === 1) rows[invoked[t]!] = t;
  return rows;
}
