// Lets transactions run before their invocation, for levels that do not guarantee real-time order. A stale read then runs
// while the value that it returned is still current.

import { transactionsByEvent } from '../session-order.ts';
import { NEVER, type TransactionTable } from '../transaction-table.ts';
import { findStaleReaders } from './find-stale-readers.ts';
import type { RegisterReads } from './register-reads.ts';

/**
 * Moves each invocation back to the invocations of the transactions that it read from. Running early is harmless if each
 * write replaces a value that the transaction has read, or is never read. Other transactions are moved only
 * after a stale read, or with `all`, because real time gives the likely order of their writes.
 */
export function ignoreRealTime(table: TransactionTable, reads: RegisterReads, early: 'stale' | 'all'): void {
  const { size, invoked, completed, events } = table;
  const isStale = findStaleReaders(table, reads);
  const isRead = new Uint8Array(table.opCount);
  for (const write of reads.source) if (write >= 0) isRead[write] = 1;
  /** By transaction: the number of events that come before it. */
  const eventsBefore = invoked.map((event) => event + 1);
  const isMoved = new Uint8Array(size);
  /** By number of events: how many moved transactions come earlier. */
  const movedBefore = new Int32Array(events + 2);
  const rows = transactionsByEvent(table, reads.committed).filter((t) => t >= 0);
  for (const t of rows) {
    if (early === 'stale' && isStale[t] === 0 && writesBlindly(table, isRead, t)) continue;
    const from = latestSource(t);
    if (from > invoked[t]!) continue;
    eventsBefore[t] = from;
    isMoved[t] = 1;
    movedBefore[from + 1]!++;
  }
  for (let event = 0; event <= events; event++) movedBefore[event + 1]! += movedBefore[event]!;
  const positionOf = (event: number): number => event + movedBefore[event + 1]!;
  const next = movedBefore.slice();
  table.events = positionOf(events);
  table.completed = completed.map((event, t) =>
    event === NEVER || isWithoutEffect(t) ? NEVER : positionOf(event),
  );
  table.invoked = invoked.slice();
  for (const t of rows) {
    const from = eventsBefore[t]!;
    table.invoked[t] = isMoved[t] === 1 ? from + next[from]!++ : positionOf(invoked[t]!);
  }

  /** Whether the transaction could run last without any other transaction noticing. */
  function isWithoutEffect(t: number): boolean {
    for (let op = table.firstOp[t]!; op < table.firstOp[t + 1]!; op++) {
      if (table.isWrite[op] === 0 || isRead[op] === 1) return false;
    }
    return true;
  }

  function latestSource(t: number): number {
    let latest = 0;
    for (let op = table.firstOp[t]!; op < table.firstOp[t + 1]!; op++) {
      const write = reads.source[op]!;
      if (write >= 0) latest = Math.max(latest, eventsBefore[reads.transactionOf[write]!]!);
    }
    return latest;
  }
}

/** Whether others read a value that the transaction wrote without reading the key first. */
function writesBlindly(
  { firstOp, isWrite, opKey }: TransactionTable,
  isRead: Uint8Array,
  t: number,
): boolean {
  for (let write = firstOp[t]!; write < firstOp[t + 1]!; write++) {
    if (isRead[write] === 0) continue;
    let read = firstOp[t]!;
    while (read < write && (isWrite[read] === 1 || opKey[read] !== opKey[write])) read++;
    if (read === write) return true;
  }
  return false;
}
