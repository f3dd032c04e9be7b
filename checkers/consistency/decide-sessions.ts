// Checks session guarantees, which specify the writes that a client must have seen:
// - read your writes: its earlier writes
// - monotonic reads: all that it had seen before
// - monotonic writes: with a write, the earlier writes of the same client
// - writes follow reads: with a write, all that its client had seen before

import type { SessionGuarantee } from '../guarantees.ts';
import type { LevelDecision } from '../transactions/levels.ts';
import { decideVisibility, type Visibility } from '../transactions/registers/decide-visibility.ts';
import type { RegisterReads } from '../transactions/registers/register-reads.ts';
import type { RowPair, TransactionTable } from '../transactions/transaction-table.ts';
import type { ShouldStop } from '../transactions/work-limit.ts';

interface SessionRules {
  readonly guarantees: readonly SessionGuarantee[];
  /** By row: the one before it in its session, or -1. */
  readonly before: Int32Array;
  /** Pairs of writes whose order a read revealed, which matters only where writes have an order. */
  readonly shown: readonly RowPair[];
}

export function decideSessions(
  table: TransactionTable,
  reads: RegisterReads,
  { guarantees, before, shown }: SessionRules,
  shouldStop: ShouldStop,
): LevelDecision {
  const ordersWrites = guarantees.includes('monotonic-writes') || guarantees.includes('writes-follow-reads');
  const visibilityIn = (position: Int32Array): Visibility =>
    seenWrites(table, reads, guarantees, before, position);
  return decideVisibility(
    table,
    reads,
    { before, known: ordersWrites ? shown : [], visibilityIn },
    shouldStop,
  );
}

function seenWrites(
  { size, isWrite, firstOp }: TransactionTable,
  { source, transactionOf }: RegisterReads,
  guarantees: readonly SessionGuarantee[],
  before: Int32Array,
  position: Int32Array,
): Visibility {
  const seesReads = guarantees.includes('monotonic-reads');
  const seesWrites = guarantees.includes('read-your-writes');
  const seesWritesBefore = guarantees.includes('monotonic-writes');
  const seesReadsBefore = guarantees.includes('writes-follow-reads');
  /** By row: the last call of `enter` that marked it as seen. */
  const seenIn = new Int32Array(size);
  /** By row that was seen: the read that shows it, and the later write that it was seen with. Either may be -1. */
  const shownBy = new Int32Array(size);
  const seenWith = new Int32Array(size);
  /** By row: twice the last call of `enter` that visited it, plus 1 if a read follows it in its session. */
  const visitedIn = new Int32Array(size);
  const queue = new Int32Array(size);
  let [call, queued, minPosition, steps] = [0, 0, 0, 0];
  return { enter, isVisible: (writer) => seenIn[writer] === call, witnessesOf };

  /** Marks the writes that `t` must have seen, back to position `from`. */
  function enter(t: number, from: number): number {
    call++;
    queued = steps = 0;
    minPosition = from;
    markSourcesSeen(t, -1);
    for (let own = before[t]!; own >= 0 && position[own]! >= from; own = before[own]!, steps++) {
      if (seesWrites && writes(own)) markSeen(own, -1, -1);
      if (seesReads) markSourcesSeen(own, -1);
    }
    if (seesWritesBefore || seesReadsBefore) for (let i = 0; i < queued; i++) markPastSeen(queue[i]!);
    return steps;
  }

  /** Marks what is seen together with this write. */
  function markPastSeen(writer: number): void {
    let laterRead = seesReadsBefore && markSourcesSeen(writer, writer) ? writer : -1;
    for (let v = before[writer]!; v >= 0 && position[v]! >= minPosition; v = before[v]!, steps++) {
      const visit = 2 * call + Number(laterRead >= 0);
      if (visitedIn[v]! >= visit) break;
      visitedIn[v] = visit;
      if (writes(v) && seesWritesBefore) markSeen(v, -1, writer);
      if (writes(v) && seesWrites && laterRead >= 0) markSeen(v, laterRead, writer);
      if (seesReadsBefore && markSourcesSeen(v, writer)) laterRead = v;
    }
  }

  function markSeen(writer: number, read: number, laterWrite: number): void {
    if (seenIn[writer] === call || position[writer]! < minPosition) return;
    seenIn[writer] = call;
    shownBy[writer] = read;
    seenWith[writer] = laterWrite;
    queue[queued++] = writer;
  }

  /** Returns whether the row reads. */
  function markSourcesSeen(reader: number, laterWrite: number): boolean {
    let hasRead = false;
    for (let op = firstOp[reader]!; op < firstOp[reader + 1]!; op++, steps++) {
      if (isWrite[op] === 1) continue;
      hasRead = true;
      if (source[op]! >= 0) markSeen(transactionOf[source[op]!]!, reader, laterWrite);
    }
    return hasRead;
  }

  function witnessesOf(writer: number): number[] {
    const rows: number[] = [];
    for (let v = writer; v >= 0; v = seenWith[v]!) rows.push(v, shownBy[v]!);
    return rows.filter((row) => row >= 0);
  }

  function writes(t: number): boolean {
    return isWrite[firstOp[t + 1]! - 1] === 1;
  }
}
