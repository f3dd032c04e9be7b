import type { Json } from '../json.ts';
import { NIL, OK, type TransactionTable } from './transaction-table.ts';

/**
 * The one value that reads of registers returned although no transaction wrote it to their key, if all keys may have started with it.
 * On a single key, any value but 0 is a read from thin air.
 */
export function onlyUnwrittenValue(table: TransactionTable): Json | undefined {
  const { size, opCount, status, firstOp, isWrite, opKey, opValue } = table;
  if (table.dataType !== 'registers') return undefined;
  const written = Array.from({ length: table.keyCount }, () => new Set<number>());
  for (let op = 0; op < opCount; op++) if (isWrite[op] === 1) written[opKey[op]!]?.add(opValue[op]!);
  const [unwritten, keys] = [new Set<number>(), new Set<number>()];
  for (let t = 0; t < size; t++) {
    if (status[t] !== OK) continue;
    for (let op = firstOp[t]!; op < firstOp[t + 1]!; op++) {
      if (written[opKey[op]!]?.has(opValue[op]!) === true) continue;
      unwritten.add(opValue[op]!);
      keys.add(opKey[op]!);
    }
  }
  const [only = NIL] = unwritten;
  if (unwritten.size !== 1 || only === NIL) return undefined;
  const value = table.codes.valueOf(only);
  return value === 0 || keys.size > 1 ? value : undefined;
}
