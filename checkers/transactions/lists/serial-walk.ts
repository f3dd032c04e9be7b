// Replays transactions in history order. Each runs as soon as the versions that it read exist, and no other transaction
// still has to read a version that it replaces. `replay.ts` adds the rules of each level.

import { NEVER, type TransactionTable } from '../transaction-table.ts';

/** The version of an operation that orders nothing. */
export const NO_VERSION = -1;

export abstract class SerialWalk {
  /** The transactions that ran, in their order. Only the first `done` of them count. */
  readonly order: Int32Array;
  done = 0;
  readonly hasRun: Uint8Array;
  /** The event that the walk has reached. */
  protected now = 0;
  protected readonly table: TransactionTable;
  /** By operation: the version that it wrote or read, or NO_VERSION. */
  protected readonly versionOf: Int32Array;
  /** By version: the transactions that still have to read it. */
  protected readonly readers: Int32Array;
  /** By event: row + 1 of the transaction that it invokes, or -row - 1 of the one that it completes. */
  readonly #eventOf: Int32Array;
  /** The top of a stack of transactions that may be able to run. */
  #ready = -1;
  /** By version: a queue of transactions that wait for it to be written, or to be read for the last time. */
  readonly #waiting: Int32Array;
  /** By transaction: the next one on the stack or in its queue. It is never in two places. */
  readonly #next: Int32Array;

  constructor(table: TransactionTable, committed: Uint8Array, versionOf: Int32Array, versions: number) {
    const { size, events, invoked, completed, firstOp, isWrite } = table;
    this.table = table;
    this.versionOf = versionOf;
    const readers = new Int32Array(versions);
    const eventOf = new Int32Array(events);
    let total = 0;
    for (let t = 0; t < size; t++) {
      if (committed[t] === 0) continue;
      total++;
      eventOf[invoked[t]!] = t + 1;
      if (completed[t] !== NEVER) eventOf[completed[t]!] = -t - 1;
      for (let op = firstOp[t]!; op < firstOp[t + 1]!; op++) {
        if (isWrite[op] === 0 && versionOf[op] !== NO_VERSION) readers[versionOf[op]!]!++;
      }
    }
    this.readers = readers;
    this.#eventOf = eventOf;
    this.order = new Int32Array(total);
    this.hasRun = new Uint8Array(size);
    this.#waiting = new Int32Array(versions).fill(-1);
    this.#next = new Int32Array(size);
  }

  /** Runs the transaction if that is possible now. Otherwise it has to wait for a version. */
  protected abstract tryToRun(t: number): void;

  /** Called when a transaction that has not run completes. */
  protected abstract handleLate(t: number): void;

  walk(): this {
    const eventOf = this.#eventOf;
    for (; this.now < eventOf.length; this.now++) {
      const code = eventOf[this.now]!;
      if (code < 0 && this.hasRun[-code - 1] === 0) this.handleLate(-code - 1);
      if (code > 0) {
        this.#next[code - 1] = this.#ready;
        this.#ready = code - 1;
        this.runReady();
      }
    }
    return this;
  }

  protected runReady(): void {
    while (this.#ready >= 0) {
      const t = this.#ready;
      this.#ready = this.#next[t]!;
      if (this.hasRun[t] === 0) this.tryToRun(t);
    }
  }

  protected wait(t: number, version: number): void {
    this.#next[t] = this.#waiting[version]!;
    this.#waiting[version] = t;
  }

  protected wake(version: number): void {
    let t = this.#waiting[version]!;
    if (t < 0) return;
    this.#waiting[version] = -1;
    while (t >= 0) {
      const next = this.#next[t]!;
      this.#next[t] = this.#ready;
      this.#ready = t;
      t = next;
    }
  }

  /** Whether transactions other than this one, which has not read yet, still have to read the version. */
  protected hasOtherReaders(version: number, t: number): boolean {
    let others = this.readers[version]!;
    if (others === 0) return false;
    const { firstOp, isWrite } = this.table;
    for (let op = firstOp[t]!; op < firstOp[t + 1]!; op++) {
      if (isWrite[op] === 0 && this.versionOf[op] === version) others--;
    }
    return others > 0;
  }

  protected read(t: number): void {
    const { firstOp, isWrite } = this.table;
    for (let op = firstOp[t]!; op < firstOp[t + 1]!; op++) {
      const version = this.versionOf[op]!;
      // The last reader may itself be the one that waits to replace the version.
      if (isWrite[op] === 0 && version !== NO_VERSION && --this.readers[version]! <= 1) this.wake(version);
    }
  }
}
