// Replays list-append transactions. Each runs as soon as the versions that it read exist, and no other transaction still
// has to read a version that it replaces. If all of them run, the resulting order is a proof. This takes linear time and
// needs no graph.

import { sessionPredecessors } from '../session-order.ts';
import type { TransactionTable } from '../transaction-table.ts';
import type { ListVersions } from './list-versions.ts';
import { NO_VERSION, SerialWalk } from './serial-walk.ts';

export interface ReplayRules {
  /**
   * Each transaction reads from a snapshot at one moment and commits at a later one, and of two concurrent writers of a key only
   * one commits. Otherwise it runs at a single moment.
   */
  readonly snapshots?: boolean;
  /** A transaction runs after the earlier ones of its process. */
  readonly sessions?: boolean;
}

export interface Replay {
  /** The transactions in the order in which they committed. Only the first `done` of them count. */
  readonly order: Int32Array;
  readonly done: number;
  readonly hasRun: Uint8Array;
  /** The first transaction that could only run after its completion, or -1: the order respects real time. */
  readonly late: number;
  /** The length of the order when the first late transaction completed. */
  readonly doneBeforeLate: number;
  /** The event at which the late transaction ran; the number of events if it never did. */
  readonly lateUntil: number;
}

export function replay(
  table: TransactionTable,
  versions: ListVersions,
  { snapshots = false, sessions = false }: ReplayRules = {},
): Replay {
  const before = sessions ? sessionPredecessors(table, versions.committed) : undefined;
  return new (snapshots ? SnapshotReplay : SerialReplay)(table, versions, before).walk();
}

class SerialReplay extends SerialWalk implements Replay {
  late = -1;
  doneBeforeLate = 0;
  lateUntil: number;
  /** By version: whether it is the placeholder for all elements of a key that were never read. */
  protected readonly isUnread: Uint8Array;
  readonly #exists: Uint8Array;
  readonly #writer: Int32Array;
  /** By transaction: the one that has to run before, or -1. Its successor waits for it as for a version. */
  readonly #before: Int32Array | undefined;

  constructor(
    table: TransactionTable,
    { first, writer, opVersion, committed }: ListVersions,
    before: Int32Array | undefined,
  ) {
    const versions = writer.length;
    super(table, committed, opVersion, versions + (before?.length ?? 0));
    this.lateUntil = table.events;
    this.isUnread = new Uint8Array(versions);
    this.#exists = new Uint8Array(versions);
    for (let key = 0; key + 1 < first.length; key++) {
      this.#exists[first[key]!] = 1;
      this.isUnread[first[key + 1]! - 1] = 1;
    }
    this.#writer = writer;
    this.#before = before;
  }

  protected override handleLate(t: number): void {
    if (this.late < 0) {
      this.late = t;
      this.doneBeforeLate = this.done;
    }
  }

  protected override tryToRun(t: number): void {
    if (!this.checkReadsOrWait(t) || !this.checkWritesOrWait(t)) return;
    this.read(t);
    this.write(t);
  }

  /** Whether all versions that the transaction reads and replaces exist. If not, queues it to wait. */
  protected checkReadsOrWait(t: number): boolean {
    const before = this.#before?.[t] ?? -1;
    if (before >= 0 && this.hasRun[before] === 0) {
      this.wait(t, this.#writer.length + before);
      return false;
    }
    const { firstOp, isWrite } = this.table;
    for (let op = firstOp[t]!; op < firstOp[t + 1]!; op++) {
      if (this.versionOf[op] === NO_VERSION) continue;
      const needed = this.versionOf[op]! - isWrite[op]!;
      if (this.#exists[needed] === 0 && this.#writer[needed]! >= 0 && this.#writer[needed] !== t) {
        this.wait(t, needed);
        return false;
      }
    }
    return true;
  }

  /**
   * Whether no other transaction still has to read a version that this one replaces. If one does, queues it
   * to wait.
   */
  protected checkWritesOrWait(t: number, hasRead = false): boolean {
    const { firstOp, isWrite } = this.table;
    for (let op = firstOp[t]!; op < firstOp[t + 1]!; op++) {
      if (isWrite[op] === 0 || this.versionOf[op] === NO_VERSION) continue;
      const replaced = this.versionOf[op]! - 1;
      if (hasRead ? this.readers[replaced]! > 0 : this.hasOtherReaders(replaced, t)) {
        this.wait(t, replaced);
        return false;
      }
    }
    return true;
  }

  protected write(t: number): void {
    this.hasRun[t] = 1;
    this.order[this.done++] = t;
    if (t === this.late) this.lateUntil = this.now;
    const { firstOp, isWrite } = this.table;
    for (let op = firstOp[t]!; op < firstOp[t + 1]!; op++) {
      const version = this.versionOf[op]!;
      if (isWrite[op] === 0 || version === NO_VERSION) continue;
      if (this.isUnread[version] === 0) this.#exists[version] = 1;
      this.wake(version);
    }
    if (this.#before !== undefined) this.wake(this.#writer.length + t);
  }
}

/** A transaction with blind writes reads as late as possible, because no other one may write the keys until it commits. */
class SnapshotReplay extends SerialReplay {
  readonly #hasRead = new Uint8Array(this.table.size);
  /** By transaction: whether it only waits for others to read what it replaces. */
  readonly #awaitsReaders = new Uint8Array(this.table.size);
  /** By placeholder version: the transaction that has read, and will write the key blindly. */
  readonly #blindWriter = new Int32Array(this.isUnread.length).fill(-1);

  protected override handleLate(t: number): void {
    if (this.#awaitsReaders[t] === 1 && this.#hasRead[t] === 0 && this.#writtenBlindly(t) === undefined) {
      // The transaction must have read by now. Others may be waiting for that, while it waits for them.
      this.read(t);
      this.runReady();
    }
    if (this.hasRun[t] === 0) super.handleLate(t);
  }

  protected override tryToRun(t: number): void {
    this.#awaitsReaders[t] = 0;
    if (this.#hasRead[t] === 0) {
      if (!this.checkReadsOrWait(t)) return;
      if (this.#blindWrites(t).length === 0) this.read(t);
    }
    if (!this.checkWritesOrWait(t, this.#hasRead[t] === 1)) {
      this.#awaitsReaders[t] = 1;
      return;
    }
    if (this.#hasRead[t] === 0) this.read(t);
    this.write(t);
  }

  protected override checkReadsOrWait(t: number): boolean {
    if (!super.checkReadsOrWait(t)) return false;
    const version = this.#writtenBlindly(t);
    if (version !== undefined) this.wait(t, version);
    return version === undefined;
  }

  protected override read(t: number): void {
    super.read(t);
    this.#hasRead[t] = 1;
    for (const version of this.#blindWrites(t)) this.#blindWriter[version] = t;
  }

  protected override write(t: number): void {
    super.write(t);
    for (const version of this.#blindWrites(t)) this.#blindWriter[version] = -1;
  }

  /** The placeholder of a key that both this transaction and another one are about to write blindly. */
  #writtenBlindly(t: number): number | undefined {
    return this.#blindWrites(t).find((version) => this.#blindWriter[version]! >= 0);
  }

  /** The placeholders of the keys to which the transaction appends elements that were never read. */
  #blindWrites(t: number): readonly number[] {
    const { firstOp, isWrite } = this.table;
    let blind = noVersions;
    for (let op = firstOp[t]!; op < firstOp[t + 1]!; op++) {
      const version = this.versionOf[op]!;
      if (isWrite[op] === 1 && this.isUnread[version] === 1) blind = [...blind, version];
    }
    return blind;
  }
}

const noVersions: readonly number[] = [];
