// Encodes the guarantees of weaker levels as reads and writes, so that a search for a serial order can decide them.
//
// Snapshot isolation (Biswas and Enea): each transaction is split into a read half and a later write half. For each key
// that it writes, the first half writes a mark that the second half reads, so no other writer of the key can come between
// them.
//
// Sessions: each transaction reads what its predecessor wrote to a per-process register.

import { sessionPredecessors } from '../session-order.ts';
import { NEVER, NIL, OK, TransactionTable } from '../transaction-table.ts';
import type { ShouldStop } from './decide-level.ts';
import { type RegisterReads, SKIP } from './register-reads.ts';

interface SplitTransactions {
  readonly table: TransactionTable;
  /** Each mark, and the write that it is for: on each key, marks and writes have the same order. */
  readonly marks: readonly (readonly [mark: number, write: number])[];
}

const transactionsPerPoll = 2 ** 12;

/**
 * Splits the committed transactions. Both halves keep the whole transaction's times. Undefined if time ran
 * out.
 */
export function splitTransactions(
  table: TransactionTable,
  { source, committed }: RegisterReads,
  { snapshots, sessions }: { readonly snapshots: boolean; readonly sessions: boolean },
  shouldStop: ShouldStop,
): SplitTransactions | undefined {
  const { firstOp, isWrite, opKey, opValue, process, invoked, completed } = table;
  const before = sessions ? sessionPredecessors(table, committed) : undefined;
  const split = new TransactionTable('registers');
  split.initial = table.initial;
  split.events = 2 * table.events;
  const marks: (readonly [number, number])[] = [];
  for (let t = 0; t < table.size; t++) {
    if (t % transactionsPerPoll === 0 && shouldStop()) return undefined;
    if (committed[t] === 0) continue;
    const ops = Array.from({ length: firstOp[t + 1]! - firstOp[t]! }, (_, i) => firstOp[t]! + i).filter(
      (op) => source[op] !== SKIP,
    );
    const writes = ops.filter((op) => isWrite[op] === 1);
    for (const op of ops) if (isWrite[op] === 0) split.addOp(0, keyOf(op), opValue[op]!);
    followSession(t);
    if (snapshots && writes.length > 0) {
      const firstMark = split.opCount;
      for (const op of writes) split.addOp(1, markOf(op), t);
      endPart(t, 0);
      for (const [i, op] of writes.entries()) {
        split.addOp(0, markOf(op), t);
        marks.push([firstMark + i, split.opCount]);
        split.addOp(1, keyOf(op), opValue[op]!);
      }
      followSession(t);
    } else for (const op of writes) split.addOp(1, keyOf(op), opValue[op]!);
    if (sessions) split.addOp(1, sessionOf(t), t);
    endPart(t, 1);
  }
  return { table: split, marks };

  function keyOf(op: number): number {
    return split.keyRowOf(2 * opKey[op]!);
  }

  function markOf(op: number): number {
    return split.keyRowOf(2 * opKey[op]! + 1);
  }

  function sessionOf(t: number): number {
    return split.keyRowOf(-2 - process[t]!);
  }

  function followSession(t: number): void {
    if (before !== undefined) split.addOp(0, sessionOf(t), before[t]! < 0 ? NIL : before[t]!);
  }

  function endPart(t: number, part: 0 | 1): void {
    const end = completed[t]!;
    split.endTransaction(OK, process[t]!, 2 * invoked[t]! + part, end === NEVER ? NEVER : 2 * end + part);
  }
}
