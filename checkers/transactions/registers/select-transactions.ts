// Selects a subset of the transactions. If the subset violates a level, so does the whole history.

import { NEVER, OK, TransactionTable } from '../transaction-table.ts';
import { INITIAL, type RegisterReads, SKIP } from './register-reads.ts';

export function operationsIn({ firstOp }: TransactionTable, rows: readonly number[]): number {
  return rows.reduce((sum, t) => sum + firstOp[t + 1]! - firstOp[t]!, 0);
}

/**
 * Leaves out operations that order nothing, and reads of what other transactions wrote or of keys that no row writes. `rows` are increasing. Events are numbered
 * without gaps. The name of a key is its row in the whole table.
 */
export function selectTransactions(
  table: TransactionTable,
  { source, transactionOf }: RegisterReads,
  rows: readonly number[],
): TransactionTable {
  const selected = new TransactionTable('registers');
  selected.initial = table.initial;
  const times = rows
    .flatMap((t) => [table.invoked[t]!, table.completed[t]!])
    .filter((time) => time !== NEVER)
    .sort((a, b) => a - b);
  const eventAt = new Map(times.map((time, event) => [time, event]));
  selected.events = times.length;
  const isSelected = new Set(rows);
  const written = new Set<number>();
  for (const t of rows) {
    for (let op = table.firstOp[t]!; op < table.firstOp[t + 1]!; op++) {
      if (table.isWrite[op] === 1) written.add(table.opKey[op]!);
    }
  }
  for (const t of rows) {
    for (let op = table.firstOp[t]!; op < table.firstOp[t + 1]!; op++) {
      const write = source[op]!;
      if (write === SKIP || !written.has(table.opKey[op]!)) continue;
      if (table.isWrite[op] === 0 && write !== INITIAL && !isSelected.has(transactionOf[write]!)) continue;
      selected.addOp(table.isWrite[op] as 0 | 1, selected.keyRowOf(table.opKey[op]!), table.opValue[op]!);
    }
    selected.endTransaction(
      OK,
      table.process[t]!,
      eventAt.get(table.invoked[t]!)!,
      eventAt.get(table.completed[t]!) ?? NEVER,
    );
  }
  return selected;
}
