// The version order of lists: the longest read of a key. Numbers every version, and finds the anomalies that need no graph.

import { AnomalyList } from '../anomalies.ts';
import { FAILED, OK, type TransactionTable, UNKNOWN } from '../transaction-table.ts';
import { Writers } from '../writers.ts';
import { NO_VERSION } from './serial-walk.ts';

/**
 * The versions of key `k` are numbered from `first[k]`, the initial one, to `first[k + 1] - 1`. The last one is a placeholder for
 * all appended elements that were never read: they come after the others, in an unknown order.
 */
export interface ListVersions {
  readonly first: Int32Array;
  /** By version: the transaction that wrote it; -1 for the initial ones, the placeholders, and values without a writer. */
  readonly writer: Int32Array;
  /** By operation: the version that it wrote or read, or NO_VERSION for a repeated read and one that an anomaly rules out. */
  readonly opVersion: Int32Array;
  /** By transaction: whether it committed. One with an unknown outcome did if anything that it wrote was read. */
  readonly committed: Uint8Array;
  readonly anomalies: AnomalyList;
}

export function listVersions(table: TransactionTable, writers = new Writers(table)): ListVersions {
  const { first, writer, opVersion, committed, anomalies } = new VersionNumbers(table, writers);
  return { first, writer, opVersion, committed, anomalies };
}

class VersionNumbers implements ListVersions {
  readonly first: Int32Array;
  readonly writer: Int32Array;
  readonly opVersion: Int32Array;
  readonly committed: Uint8Array;
  readonly anomalies = new AnomalyList();
  readonly #table: TransactionTable;
  readonly #writers: Writers;
  readonly #transactionOf: Int32Array;
  /** By version: whether the transaction that wrote it appended to the key again later. */
  readonly #isIntermediate: Uint8Array;
  /** By key: the first element written by an aborted transaction, and its index in the list. */
  readonly #aborted = new Map<number, { readonly at: number; readonly write: number }>();

  constructor(table: TransactionTable, writers: Writers) {
    const { size, opCount, longest, keyCount } = table;
    this.#table = table;
    this.#writers = writers;
    this.#transactionOf = new Int32Array(opCount);
    this.committed = new Uint8Array(size);
    this.opVersion = new Int32Array(opCount).fill(NO_VERSION);
    this.first = new Int32Array(keyCount + 1);
    for (let key = 0; key < keyCount; key++)
      this.first[key + 1] = this.first[key]! + longest[key]!.length + 2;
    this.writer = new Int32Array(this.first[keyCount]!).fill(-1);
    this.#isIntermediate = new Uint8Array(this.writer.length);
    this.#numberWrites(this.#findIntermediateWrites());
    this.#numberReads();
  }

  /** By operation: whether the same transaction writes the key again later. */
  #findIntermediateWrites(): Uint8Array {
    const { size, opCount, status, firstOp, isWrite, opKey, keyCount } = this.#table;
    const isIntermediate = new Uint8Array(opCount);
    const lastWrite = new Int32Array(keyCount).fill(-1);
    for (let t = 0; t < size; t++) {
      if (status[t] === OK) this.committed[t] = 1;
      const start = firstOp[t]!;
      for (let op = start; op < firstOp[t + 1]!; op++) {
        this.#transactionOf[op] = t;
        if (isWrite[op] === 0) continue;
        const key = opKey[op]!;
        if (lastWrite[key]! >= start) isIntermediate[lastWrite[key]!] = 1;
        lastWrite[key] = op;
      }
    }
    return isIntermediate;
  }

  #numberWrites(isIntermediate: Uint8Array): void {
    const { opCount, status, isWrite, opKey, longest } = this.#table;
    const { first, writer, opVersion, committed, anomalies } = this;
    const aborted = this.#aborted;
    for (let key = 0; key < longest.length; key++) {
      const list = longest[key]!;
      for (let i = 0; i < list.length; i++) {
        const value = list[i]!;
        const write = this.#writers.find(key, value);
        if (write < 0) {
          anomalies.add({ name: 'garbage read', key, value });
          continue;
        }
        if (opVersion[write] !== NO_VERSION) {
          anomalies.add({ name: 'duplicate elements', key, value, write });
          continue;
        }
        const t = this.#transactionOf[write]!;
        const version = first[key]! + 1 + i;
        writer[version] = t;
        opVersion[write] = version;
        this.#isIntermediate[version] = isIntermediate[write]!;
        const before = aborted.get(key);
        if (status[t] === UNKNOWN) committed[t] = 1;
        if (status[t] !== FAILED) {
          if (before !== undefined) {
            anomalies.add({ name: 'dirty update', key, value, write, other: before.write });
          }
        } else if (before === undefined) aborted.set(key, { at: i, write });
      }
    }
    for (let op = 0; op < opCount; op++) {
      if (isWrite[op] === 1 && opVersion[op] === NO_VERSION) opVersion[op] = first[opKey[op]! + 1]! - 1;
    }
  }

  /** Compares each read with what its transaction read and wrote before. */
  #numberReads(): void {
    const { size, status, firstOp, isWrite, opKey, opValue, keyCount } = this.#table;
    const { first, opVersion } = this;
    const lastOp = new Int32Array(keyCount).fill(-1);
    /** By key: the length read last (-1: none yet), and the number of elements appended since. */
    const known = new Int32Array(keyCount);
    const ownWrites = new Int32Array(keyCount);
    for (let t = 0; t < size; t++) {
      if (status[t] !== OK) continue;
      const start = firstOp[t]!;
      const end = firstOp[t + 1]!;
      for (let op = start; op < end; op++) {
        const key = opKey[op]!;
        const before = lastOp[key]! >= start ? lastOp[key]! : -1;
        lastOp[key] = op;
        if (before < 0) {
          known[key] = -1;
          ownWrites[key] = 0;
        }
        if (isWrite[op] === 1) {
          ownWrites[key]!++;
          continue;
        }
        const own = ownWrites[key]!;
        const expected = known[key]! < 0 ? -1 : known[key]! + own;
        ownWrites[key] = 0;
        known[key] = -1;
        if (opValue[op]! < -1) {
          this.#addDivergentRead(op, t, before);
          continue;
        }
        const length = Math.max(0, opValue[op]!);
        const version = first[key]! + length;
        known[key] = length;
        if (before >= 0) {
          const isExpected = (expected < 0 || length === expected) && length >= own;
          if (isExpected && this.#endsWithOwnWrites(op, own, version)) continue;
          this.anomalies.add({
            name: 'internal',
            key,
            value: this.#lastElement(op),
            read: op,
            other: before,
          });
        }
        // Even an anomalous read orders this transaction relative to the writers of what it saw.
        opVersion[op] = version;
        if (length > 0) this.#findUncommitted(op, t, length);
      }
      this.#findFutureRead(t);
    }
  }

  /** Records a read of an intermediate version, or of an aborted transaction's element. */
  #findUncommitted(read: number, t: number, length: number): void {
    const key = this.#table.opKey[read]!;
    const version = this.opVersion[read]!;
    if (this.#isIntermediate[version] === 1 && this.writer[version] !== t) {
      const value = this.#lastElement(read);
      this.anomalies.add({ name: 'G1b', key, value, read, write: this.#writers.find(key, value) });
    }
    const dirty = this.#aborted.get(key);
    if (dirty === undefined || dirty.at >= length) return;
    const { write } = dirty;
    this.anomalies.add({ name: 'G1a', key, value: this.#table.opValue[write]!, read, write });
  }

  #lastElement(read: number): number {
    const { opKey, opValue, longest } = this.#table;
    return longest[opKey[read]!]![opValue[read]! - 1] ?? -1;
  }

  #endsWithOwnWrites(read: number, own: number, version: number): boolean {
    const { isWrite, opKey } = this.#table;
    for (let i = 0, op = read - 1; i < own; op--) {
      if (isWrite[op] === 0 || opKey[op] !== opKey[read]) continue;
      if (this.opVersion[op] !== version - i) return false;
      i++;
    }
    return true;
  }

  /** Records a read that already shows an element that the same transaction appends later. */
  #findFutureRead(t: number): void {
    const { firstOp, isWrite, opKey, opValue, longest } = this.#table;
    const start = firstOp[t]!;
    for (let write = start + 1; write < firstOp[t + 1]!; write++) {
      if (isWrite[write] === 0) continue;
      const key = opKey[write]!;
      const length = this.opVersion[write]! - this.first[key]!;
      if (length > longest[key]!.length) continue;
      for (let read = start; read < write; read++) {
        if (isWrite[read] === 1 || opKey[read] !== key || opValue[read]! < length) continue;
        this.anomalies.add({ name: 'future read', key, value: opValue[write]!, read, write });
        break;
      }
    }
  }

  /** Whether a read is its transaction's previous read of the key, or any list if there is none, followed by its appends since. */
  #followsOwnOps(read: number, t: number): boolean {
    const { firstOp, isWrite, opKey, opValue } = this.#table;
    const list = this.#table.listRead(read);
    let length = list.length;
    for (let op = read - 1; op >= firstOp[t]!; op--) {
      if (opKey[op] !== opKey[read]) continue;
      if (isWrite[op] === 0) {
        const earlier = this.#table.listRead(op);
        return earlier.length === length && earlier.every((value, i) => value === list[i]);
      }
      if (list[--length] !== opValue[op]) return false;
    }
    return true;
  }

  /** Adds the anomalies of a read that is not a prefix of the longest one. */
  #addDivergentRead(read: number, t: number, before: number): void {
    const { anomalies } = this;
    const { opKey, longest, status } = this.#table;
    const key = opKey[read]!;
    const list = this.#table.listRead(read);
    if (before >= 0 && !this.#followsOwnOps(read, t))
      anomalies.add({ name: 'internal', key, value: list.at(-1) ?? -1, read, other: before });
    const index = list.findIndex((value, i) => value !== longest[key]![i]);
    anomalies.add({ name: 'incompatible order', key, value: list[index] ?? -1, read });
    const seen = new Set<number>();
    for (const value of list) {
      const write = this.#writers.find(key, value);
      if (seen.has(value)) anomalies.add({ name: 'duplicate elements', key, value, read, write });
      seen.add(value);
      const writer = write < 0 ? t : this.#transactionOf[write]!;
      if (write < 0) anomalies.add({ name: 'garbage read', key, value, read });
      else if (status[writer] === FAILED) anomalies.add({ name: 'G1a', key, value, read, write });
      else if (writer !== t) this.committed[writer] = 1;
    }
  }
}
