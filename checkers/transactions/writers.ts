// Finds the operation that wrote a value to a key: an open hash table of all writes. Consecutive integers of one key get adjacent
// slots, so that the look-ups of one key stay in the same cache lines.

import type { TransactionTable } from './transaction-table.ts';

export class Writers {
  readonly #slots: Int32Array;
  readonly #mask: number;
  readonly #table: TransactionTable;
  /** Writes of a value that an earlier operation already wrote to the same key. */
  readonly repeated: readonly number[];

  constructor(table: TransactionTable) {
    const { opCount, isWrite, opKey, opValue } = table;
    let size = 1024;
    const { writeCount } = table;
    while (size < 3 * writeCount) size *= 2;
    const mask = size - 1;
    const slots = new Int32Array(size);
    const repeated: number[] = [];
    for (let op = 0; op < opCount; op++) {
      if (isWrite[op] === 0) continue;
      const key = opKey[op]!;
      const value = opValue[op]!;
      let slot = slotOf(key, value) & mask;
      let other = slots[slot]!;
      while (other !== 0 && (opKey[other - 1] !== key || opValue[other - 1] !== value)) {
        slot = (slot + 1) & mask;
        other = slots[slot]!;
      }
      if (other === 0) slots[slot] = op + 1;
      else repeated.push(op);
    }
    this.#table = table;
    this.#mask = mask;
    this.#slots = slots;
    this.repeated = repeated;
  }

  /** Returns the first operation that wrote this value, or -1. */
  find(key: number, value: number): number {
    const { opKey, opValue } = this.#table;
    const slots = this.#slots;
    let slot = slotOf(key, value) & this.#mask;
    let op = slots[slot]!;
    while (op !== 0 && (opKey[op - 1] !== key || opValue[op - 1] !== value)) {
      slot = (slot + 1) & this.#mask;
      op = slots[slot]!;
    }
    return op - 1;
  }
}

function slotOf(key: number, value: number): number {
  return Math.imul(key, 0x9e3779b1) + value;
}
