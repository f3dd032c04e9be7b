// Checks session guarantees, which specify the writes that a client must have seen:
// - read your writes: its earlier writes
// - monotonic reads: all that it had seen before
// - monotonic writes: with a write, the earlier writes of the same client
// - writes follow reads: with a write, all that its client had seen before

import type { SessionGuarantee } from '../guarantees.ts';
import { keepsVisibility, type Visibility } from '../transactions/registers/keeps-visibility.ts';
import type { RegisterReads } from '../transactions/registers/register-reads.ts';
import { sessionPredecessors } from '../transactions/session-order.ts';
import type { TransactionTable } from '../transactions/transaction-table.ts';

/**
 * `shown` holds pairs of writes whose order a read revealed, which matters only where writes have an order.
 * Returns undefined once `shouldStop` returns true.
 */
export function keepsGuarantees(
  table: TransactionTable,
  reads: RegisterReads,
  guarantees: readonly SessionGuarantee[],
  shown: readonly (readonly [number, number])[] = [],
  shouldStop?: () => boolean,
): boolean | undefined {
  const { size, isWrite, firstOp } = table;
  const { source, transactionOf, committed } = reads;
  const [seesReads, seesWrites, seesWritesBefore, seesReadsBefore] = [
    guarantees.includes('monotonic-reads'),
    guarantees.includes('read-your-writes'),
    guarantees.includes('monotonic-writes'),
    guarantees.includes('writes-follow-reads'),
  ];
  const before = sessionPredecessors(table, committed);
  const known = seesWritesBefore || seesReadsBefore ? shown : [];
  return keepsVisibility(table, reads, { before, known, visibilityIn, shouldStop });

  function visibilityIn(position: Int32Array): Visibility {
    /** By row: the last reader that must have seen it. */
    const seenBy = new Int32Array(size).fill(-1);
    /** By row: twice the last reader for which it was visited, plus 1 if a read follows it in its session. */
    const visitedFor = new Float64Array(size).fill(-1);
    const stack: number[] = [];
    return { enter, isVisible: (writer, t) => seenBy[writer] === t };

    /** Marks the writes that `t` must have seen, back to position `from`. */
    function enter(t: number, from: number): void {
      const markSeen = (writer: number): void => {
        if (seenBy[writer] === t || position[writer]! < from) return;
        seenBy[writer] = t;
        if (seesWritesBefore || seesReadsBefore) stack.push(writer);
      };
      const markSourcesSeen = (reader: number): boolean => {
        let hasRead = false;
        for (let op = firstOp[reader]!; op < firstOp[reader + 1]!; op++) {
          if (isWrite[op] === 1) continue;
          hasRead = true;
          if (source[op]! >= 0) markSeen(transactionOf[source[op]!]!);
        }
        return hasRead;
      };
      markSourcesSeen(t);
      for (let own = before[t]!; own >= 0 && position[own]! >= from; own = before[own]!) {
        if (seesWrites && writes(own)) markSeen(own);
        if (seesReads) markSourcesSeen(own);
      }
      while (stack.length > 0) {
        const writer = stack.pop()!;
        let isBeforeRead = seesReadsBefore && markSourcesSeen(writer);
        for (let v = before[writer]!; v >= 0 && position[v]! >= from; v = before[v]!) {
          if (visitedFor[v] === 2 * t + 1 || visitedFor[v] === 2 * t + Number(isBeforeRead)) break;
          visitedFor[v] = 2 * t + Number(isBeforeRead);
          if (writes(v) && (seesWritesBefore || (isBeforeRead && seesWrites))) markSeen(v);
          if (seesReadsBefore && markSourcesSeen(v)) isBeforeRead = true;
        }
      }
    }
  }

  function writes(t: number): boolean {
    return isWrite[firstOp[t + 1]! - 1] === 1;
  }
}
