// Finds transactions that read a value after it had certainly been replaced.

import { transactionsByEvent } from '../session-order.ts';
import { NEVER, type TransactionTable } from '../transaction-table.ts';
import { INITIAL, type RegisterReads, SKIP } from './register-reads.ts';

/** By transaction: 1 if it has a stale read. */
export function findStaleReaders(table: TransactionTable, reads: RegisterReads): Uint8Array {
  const { size, opCount, events, firstOp, isWrite, opKey, invoked, completed } = table;
  const { source, transactionOf, committed } = reads;
  /** By write: when it had certainly taken effect. */
  const doneAt = new Int32Array(opCount);
  for (let op = 0; op < opCount; op++) if (isWrite[op] === 1) doneAt[op] = completed[transactionOf[op]!]!;
  for (let op = 0; op < opCount; op++) {
    const write = source[op]!;
    if (write >= 0) doneAt[write] = Math.min(doneAt[write]!, completed[transactionOf[op]!]!);
  }
  /** The writes that are done at each event, as linked lists. */
  const firstDone = new Int32Array(events).fill(-1);
  const nextDone = new Int32Array(opCount);
  for (let op = 0; op < opCount; op++) {
    if (isWrite[op] === 0 || source[op] === SKIP || doneAt[op] === NEVER) continue;
    nextDone[op] = firstDone[doneAt[op]!]!;
    firstDone[doneAt[op]!] = op;
  }

  const isStale = new Uint8Array(size);
  const isReplaced = new Uint8Array(opCount);
  /** By key: the latest invocation of a write that is done. */
  const latest = new Int32Array(table.keyCount).fill(-1);
  for (const [event, t] of transactionsByEvent(table, committed).entries()) {
    if (t >= 0) isStale[t] = Number(hasStaleRead(t));
    for (let write = firstDone[event]!; write >= 0; write = nextDone[write]!) {
      const writer = transactionOf[write]!;
      latest[opKey[write]!] = Math.max(latest[opKey[write]!]!, invoked[writer]!);
      for (let read = firstOp[writer]!; read < write; read++) {
        if (source[read]! >= 0 && opKey[read] === opKey[write]) isReplaced[source[read]!] = 1;
      }
    }
  }
  return isStale;

  function hasStaleRead(t: number): boolean {
    for (let op = firstOp[t]!; op < firstOp[t + 1]!; op++) {
      const write = source[op]!;
      if (isWrite[op] === 1 || write === SKIP) continue;
      const newest = latest[opKey[op]!]!;
      if (write === INITIAL ? newest >= 0 : isReplaced[write] === 1 || newest > doneAt[write]!) return true;
    }
    return false;
  }
}
