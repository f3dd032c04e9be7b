import type { Json } from '../json.ts';
import { NIL, OK, type TransactionTable } from './transaction-table.ts';

/** The one value that reads of registers returned although no transaction wrote it to their key. All keys may have started with it. */
export function onlyUnwrittenValue(table: TransactionTable): Json | undefined {
  const { size, opCount, status, firstOp, isWrite, opKey, opValue } = table;
  if (table.dataType !== 'registers') return undefined;
  const written = Array.from({ length: table.keyCount }, () => new Set<number>());
  for (let op = 0; op < opCount; op++) if (isWrite[op] === 1) written[opKey[op]!]?.add(opValue[op]!);
  const unwritten = new Set<number>();
  for (let t = 0; t < size; t++) {
    if (status[t] !== OK) continue;
    for (let op = firstOp[t]!; op < firstOp[t + 1]!; op++)
      if (written[opKey[op]!]?.has(opValue[op]!) === false) unwritten.add(opValue[op]!);
  }
  const [only = NIL] = unwritten;
  return unwritten.size === 1 && only !== NIL ? table.codes.valueOf(only) : undefined;
}
