// A value that was written twice to a key does not identify its writer. Such keys cannot be checked, but all others can.

import { NIL, TransactionTable } from './transaction-table.ts';

/** A copy of the table without the operations on these keys. */
export function withoutKeys(table: TransactionTable, keys: ReadonlySet<number>): TransactionTable {
  const { firstOp, isWrite, opKey, opValue, status, process, invoked, completed } = table;
  const rest = new TransactionTable(table.dataType, table.codes);
  rest.events = table.events;
  rest.initial = table.initial;
  rest.hasRealTime = table.hasRealTime;
  /** By key: its row in the copy, or -1. */
  const rows = new Int32Array(table.keyCount).map((_, key) =>
    keys.has(key) ? -1 : rest.addKey(table.keyName(key)),
  );
  rest.reserve(table.size, 0);
  for (let t = 0; t < table.size; t++) {
    for (let op = firstOp[t]!; op < firstOp[t + 1]!; op++) {
      const key = rows[opKey[op]!]!;
      if (key < 0) continue;
      if (isWrite[op] === 1 || table.dataType === 'registers')
        rest.addOp(isWrite[op] as 0 | 1, key, opValue[op]!);
      else if (opValue[op] === NIL) rest.addOp(0, key, 0);
      else {
        const list = table.listRead(op);
        rest.addListRead(key, list, list.length);
      }
    }
    rest.endTransaction(status[t]!, process[t]!, invoked[t]!, completed[t]!);
  }
  return rest;
}
