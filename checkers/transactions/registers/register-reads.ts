// Registers with unique values: each read has exactly one possible writer. The order of the versions is not known.

import { AnomalyList } from '../anomalies.ts';
import { FAILED, NIL, OK, type TransactionTable, UNKNOWN } from '../transaction-table.ts';
import { Writers } from '../writers.ts';

/** The source of a read of the initial value. */
export const INITIAL = -1;
/** An operation that orders nothing: a repeated read, a read of an own write, or a write that the same transaction replaces. */
export const SKIP = -2;

export interface RegisterReads {
  /** By operation. A read: the write whose value it returned, INITIAL or SKIP. A write: INITIAL, or SKIP. */
  readonly source: Int32Array;
  /** By operation: its transaction. */
  readonly transactionOf: Int32Array;
  /** By transaction: whether it committed. One with an unknown outcome did if anything that it wrote was read. */
  readonly committed: Uint8Array;
  readonly anomalies: AnomalyList;
}

export function registerReads(table: TransactionTable, writers = new Writers(table)): RegisterReads {
  const { size, opCount, isWrite, opKey, opValue, status, firstOp } = table;
  const keys = table.keyCount;
  const anomalies = new AnomalyList();
  const source = new Int32Array(opCount).fill(INITIAL);
  const transactionOf = new Int32Array(opCount);
  const committed = new Uint8Array(size);
  const lastWrite = new Int32Array(keys).fill(-1);
  const lastOp = new Int32Array(keys).fill(-1);
  for (let t = 0; t < size; t++) noteWrites(t);
  for (let t = 0; t < size; t++) if (status[t] === OK) traceReads(t);
  return { source, transactionOf, committed, anomalies };

  function noteWrites(t: number): void {
    if (status[t] === OK) committed[t] = 1;
    const start = firstOp[t]!;
    for (let op = start; op < firstOp[t + 1]!; op++) {
      transactionOf[op] = t;
      if (isWrite[op] === 0) continue;
      const key = opKey[op]!;
      if (lastWrite[key]! >= start) source[lastWrite[key]!] = SKIP;
      lastWrite[key] = op;
    }
  }

  function traceReads(t: number): void {
    const start = firstOp[t]!;
    for (let op = start; op < firstOp[t + 1]!; op++) {
      const key = opKey[op]!;
      const before = lastOp[key]!;
      lastOp[key] = op;
      if (isWrite[op] === 1) continue;
      const value = opValue[op]!;
      if (before >= start) {
        if (opValue[before] === value) {
          source[op] = SKIP;
          continue;
        }
        anomalies.add({ name: 'internal', key, value, read: op, other: before });
      }
      if (value !== NIL) source[op] = sourceOf(op, t);
    }
  }

  function sourceOf(read: number, t: number): number {
    const key = opKey[read]!;
    const value = opValue[read]!;
    const write = writers.find(key, value);
    if (write < 0) {
      if (value === table.initial) return INITIAL;
      anomalies.add({ name: 'garbage read', key, value, read });
      return SKIP;
    }
    const writer = transactionOf[write]!;
    if (writer === t) {
      if (write > read) anomalies.add({ name: 'future read', key, value, read, write });
      return SKIP;
    }
    if (status[writer] === FAILED) {
      anomalies.add({ name: 'G1a', key, value, read, write });
      return SKIP;
    }
    if (source[write] === SKIP) anomalies.add({ name: 'G1b', key, value, read, write });
    if (status[writer] === UNKNOWN) committed[writer] = 1;
    return write;
  }
}
