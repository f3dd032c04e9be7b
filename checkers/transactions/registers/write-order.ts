// Infers the order of register writes from the reads: a value must stay current from its write until its last read.

import { transactionsByEvent } from '../session-order.ts';
import type { TransactionTable } from '../transaction-table.ts';
import { type RegisterReads, SKIP } from './register-reads.ts';

/**
 * Pairs of writes that have the same order within their keys. More is known about the second, which is read
 * more often.
 */
export type SameOrder = readonly (readonly [write: number, model: number])[];

export class WriteOrder {
  /** By write: when the first transaction that read it completed, and when the last one was invoked. */
  readonly firstReadBy: Int32Array;
  readonly #lastReadFrom: Int32Array;
  /** By write: whether its transaction did not read the key before. */
  readonly isBlind: Uint8Array;
  readonly #table: TransactionTable;
  readonly #transactionOf: Int32Array;
  /** The writes, sorted by key and invocation, and the index of each in that array. */
  readonly #writes: Int32Array;
  readonly #indexOf: Int32Array;
  /** By key: the position of its first write (the next key's position marks the end), and of its first write that has not run. */
  readonly #firstIndex: Int32Array;
  readonly #firstOpen: Int32Array;

  constructor(table: TransactionTable, reads: RegisterReads, sameOrder: SameOrder) {
    const { size, opCount, isWrite, opKey, firstOp, invoked, completed, keyCount } = table;
    const { source, transactionOf, committed } = reads;
    const firstReadBy = new Int32Array(opCount);
    const lastReadFrom = new Int32Array(opCount);
    const isBlind = new Uint8Array(opCount);
    const firstIndex = new Int32Array(keyCount + 1);
    const lastRead = new Int32Array(keyCount).fill(-1);
    for (let t = 0; t < size; t++) {
      if (committed[t] === 0) continue;
      for (let op = firstOp[t]!; op < firstOp[t + 1]!; op++) {
        if (source[op] === SKIP) continue;
        const key = opKey[op]!;
        if (isWrite[op] === 0) {
          lastRead[key] = op;
          continue;
        }
        firstReadBy[op] = completed[t]!;
        lastReadFrom[op] = invoked[t]!;
        isBlind[op] = lastRead[key]! < firstOp[t]! ? 1 : 0;
        firstIndex[key + 1]!++;
      }
    }
    for (let key = 0; key < keyCount; key++) firstIndex[key + 1]! += firstIndex[key]!;
    const writes = new Int32Array(firstIndex[keyCount]!);
    const indexOf = new Int32Array(opCount);
    const nextIndex = firstIndex.slice();
    for (const t of transactionsByEvent(table, committed)) {
      if (t < 0) continue;
      for (let op = firstOp[t]!; op < firstOp[t + 1]!; op++) {
        const write = source[op]!;
        if (write === SKIP) continue;
        if (isWrite[op] === 1) {
          const index = nextIndex[opKey[op]!]!++;
          indexOf[op] = index;
          writes[index] = op;
        } else if (write >= 0) {
          if (completed[t]! < firstReadBy[write]!) firstReadBy[write] = completed[t]!;
          if (invoked[t]! > lastReadFrom[write]!) lastReadFrom[write] = invoked[t]!;
        }
      }
    }
    for (const [write, model] of sameOrder) {
      firstReadBy[write] = firstReadBy[model]!;
      lastReadFrom[write] = lastReadFrom[model]!;
      isBlind[model] = 0;
      const t = transactionOf[write]!;
      for (let op = firstOp[t]!; op < firstOp[t + 1]!; op++) {
        if (isWrite[op] === 0 && opKey[op] === opKey[model]) isBlind[write] = 0;
      }
    }
    this.#table = table;
    this.#transactionOf = transactionOf;
    this.firstReadBy = firstReadBy;
    this.#lastReadFrom = lastReadFrom;
    this.isBlind = isBlind;
    this.#writes = writes;
    this.#indexOf = indexOf;
    this.#firstIndex = firstIndex;
    this.#firstOpen = firstIndex.slice();
  }

  /** Another write of the key that has to go first, or may have to; or undefined. */
  findEarlier(
    op: number,
    hasRun: Uint8Array,
  ): { readonly write: number; readonly isCertain: boolean } | undefined {
    const { opKey, invoked } = this.#table;
    const [writes, transactionOf, firstReadBy, lastReadFrom] = [
      this.#writes,
      this.#transactionOf,
      this.firstReadBy,
      this.#lastReadFrom,
    ];
    const key = opKey[op]!;
    const end = this.#firstIndex[key + 1]!;
    let index = this.#firstOpen[key]!;
    while (index < end && hasRun[transactionOf[writes[index]!]!] === 1) index++;
    this.#firstOpen[key] = index;
    let possible: number | undefined;
    const last = Math.max(firstReadBy[op]!, lastReadFrom[op]!);
    for (; index < end; index++) {
      const other = writes[index]!;
      const writer = transactionOf[other]!;
      if (invoked[writer]! > last) break;
      if (writer === transactionOf[op] || hasRun[writer] === 1) continue;
      // The other write is due before this value is read for the last time.
      if (lastReadFrom[op]! > firstReadBy[other]!) return { write: other, isCertain: true };
      if (lastReadFrom[other]! <= firstReadBy[op]!) possible = other;
    }
    return possible === undefined ? undefined : { write: possible, isCertain: false };
  }

  /** Call when a write's transaction is undone. */
  reopen(write: number): void {
    const key = this.#table.opKey[write]!;
    this.#firstOpen[key] = Math.min(this.#firstOpen[key]!, this.#indexOf[write]!);
  }
}
