// Checks whether the transactions have one order in which each read returns the newest of all writes that
// must be visible to it (AWDIT). Levels and session guarantees differ only in which writes these are. An
// order is guessed, and only reads that do not return the newest write in it are examined. A visible write in
// between corrects the order.

import { pushTo } from '../../push-to.ts';
import type { TransactionTable } from '../transaction-table.ts';
import { orderByReads } from './order-by-reads.ts';
import { INITIAL, type RegisterReads, SKIP } from './register-reads.ts';

export interface Visibility {
  /** Called before reads of `t` are examined. Only writes from this position of the guessed order on are asked for. */
  readonly enter?: (t: number, from: number) => void;
  /** Whether the reads of `t` have to return what `writer` wrote, or something newer. */
  readonly isVisible: (writer: number, t: number) => boolean;
}

interface VisibilityRules {
  /** By transaction: the one that has to come before it, or -1. */
  readonly before: Int32Array;
  /** Other pairs of transactions of which the first certainly comes before the second. */
  readonly known?: Iterable<readonly [before: number, after: number]> | undefined;
  /** By transaction: its position in the guessed order. Called for each guess. */
  readonly visibilityIn: (position: Int32Array) => Visibility;
  readonly shouldStop?: (() => boolean) | undefined;
}

/** Undefined if `shouldStop` ended the search. */
export function keepsVisibility(
  table: TransactionTable,
  reads: RegisterReads,
  { before, known = [], visibilityIn, shouldStop }: VisibilityRules,
): boolean | undefined {
  const { size, isWrite, opKey, firstOp } = table;
  const { source, transactionOf } = reads;
  const predecessors = new Map<number, number[]>();
  for (const [first, second] of known) pushTo(predecessors, second, first);
  const newest = new Int32Array(table.keyCount);
  const older = new Int32Array(table.opCount);
  const position = new Int32Array(size);

  // Each round adds at least one of finitely many pairs.
  for (;;) {
    const order = orderByReads(table, reads, before, predecessors);
    if (order === undefined) return false;
    for (let i = 0; i < order.length; i++) position[order[i]!] = i;
    newest.fill(-1);
    const visibility = visibilityIn(position);
    let corrections = 0;
    for (let i = 0; i < order.length; i++) {
      if (i % 256 === 0 && shouldStop?.() === true) return undefined;
      const t = order[i]!;
      const oldest = oldestMissed(t, i);
      if (oldest < i) {
        visibility.enter?.(t, oldest);
        const added = addCorrections(t, visibility);
        if (added === -1) return false;
        corrections += added;
      }
      for (let op = firstOp[t]!; op < firstOp[t + 1]!; op++) {
        if (isWrite[op] === 0 || source[op] === SKIP) continue;
        older[op] = newest[opKey[op]!]!;
        newest[opKey[op]!] = op;
      }
    }
    if (corrections === 0) return true;
  }

  /** Whether the write is newer in the guessed order than what the operation read. */
  function isMissed(write: number, read: number): boolean {
    if (write < 0 || write === source[read]) return false;
    return (
      source[read] === INITIAL || position[transactionOf[write]!]! > position[transactionOf[source[read]!]!]!
    );
  }

  /** The lowest position of a write that a read of `t` missed; `current` if there is none. */
  function oldestMissed(t: number, current: number): number {
    let oldest = current;
    for (let op = firstOp[t]!; op < firstOp[t + 1]!; op++) {
      if (isWrite[op] === 1 || source[op] === SKIP) continue;
      for (let write = newest[opKey[op]!]!; isMissed(write, op); write = older[write]!) {
        oldest = Math.min(oldest, position[transactionOf[write]!]!);
      }
    }
    return oldest;
  }

  /** Returns the number of new pairs, or -1 for a read of the initial value after a visible write. */
  function addCorrections(t: number, { isVisible }: Visibility): number {
    let count = 0;
    for (let op = firstOp[t]!; op < firstOp[t + 1]!; op++) {
      if (isWrite[op] === 1 || source[op] === SKIP) continue;
      for (let write = newest[opKey[op]!]!; isMissed(write, op); write = older[write]!) {
        const writer = transactionOf[write]!;
        if (!isVisible(writer, t)) continue;
        if (source[op] === INITIAL) return -1;
        pushTo(predecessors, transactionOf[source[op]!]!, writer);
        count++;
      }
    }
    return count;
  }
}
