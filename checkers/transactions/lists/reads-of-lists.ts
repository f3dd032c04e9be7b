// Presents lists as registers, where a read returns the last element. The lists additionally reveal the order of their
// writers.

import { INITIAL, type RegisterReads, SKIP } from '../registers/register-reads.ts';
import type { RowPair, TransactionTable } from '../transaction-table.ts';
import type { ListVersions } from './list-versions.ts';
import { NO_VERSION } from './serial-walk.ts';

export interface ListReads {
  readonly reads: RegisterReads;
  /** Pairs of transactions that wrote consecutive versions. */
  readonly known: readonly RowPair[];
}

export function readsOfLists(table: TransactionTable, versions: ListVersions): ListReads {
  const { size, opCount, isWrite, opKey, firstOp } = table;
  const { first, writer, opVersion, committed, anomalies } = versions;
  const transactionOf = new Int32Array(opCount);
  const source = new Int32Array(opCount).fill(SKIP);
  const known: RowPair[] = [];
  /** By version: the operation that wrote it, if it is the last one of its transaction on the key. */
  const writeOf = new Int32Array(writer.length).fill(SKIP);
  const lastWrite = new Int32Array(table.keyCount).fill(-1);
  for (let t = 0; t < size; t++) {
    const start = firstOp[t]!;
    for (let op = start; op < firstOp[t + 1]!; op++) {
      transactionOf[op] = t;
      if (isWrite[op] === 0 || committed[t] === 0) continue;
      const key = opKey[op]!;
      if (lastWrite[key]! >= start) source[lastWrite[key]!] = SKIP;
      lastWrite[key] = op;
      source[op] = INITIAL;
      const version = opVersion[op]!;
      const before = writer[version - 1]!;
      if (before >= 0 && before !== t && committed[before] === 1) known.push([before, t]);
      if (version < first[key + 1]! - 1) writeOf[version] = op;
    }
  }
  for (let t = 0; t < size; t++) {
    if (committed[t] === 0) continue;
    for (let op = firstOp[t]!; op < firstOp[t + 1]!; op++) {
      const version = opVersion[op]!;
      if (isWrite[op] === 1 || version === NO_VERSION) continue;
      if (version === first[opKey[op]!]) source[op] = INITIAL;
      else if (writer[version] !== t) source[op] = writeOf[version]!;
    }
  }
  return { reads: { source, transactionOf, committed, anomalies }, known };
}
