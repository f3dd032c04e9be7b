// Read committed, read atomic and causal consistency: what a transaction must see of the others.

import { sessionPredecessors } from '../session-order.ts';
import type { TransactionTable } from '../transaction-table.ts';
import type { ShouldStop } from './decide-level.ts';
import { keepsVisibility, type Visibility } from './keeps-visibility.ts';
import { orderByReads } from './order-by-reads.ts';
import type { RegisterReads } from './register-reads.ts';

export type WeakLevel = 'read-committed' | 'read-atomic' | 'causal';

interface WeakLevelOptions {
  /** Additional orderings that the data proves. */
  readonly known?: Iterable<readonly [before: number, after: number]>;
  readonly shouldStop?: ShouldStop;
}

/** Undefined if `shouldStop` ended the search. */
export function keepsWeakLevel(
  table: TransactionTable,
  reads: RegisterReads,
  level: WeakLevel,
  { known, shouldStop }: WeakLevelOptions = {},
): boolean | undefined {
  if (shouldStop?.() === true) return undefined;
  const { size, isWrite, firstOp, process, invoked } = table;
  const { source, transactionOf, committed } = reads;
  // Only circular reads can still violate this level: versions can have any order that agrees with the reads.
  if (level === 'read-committed')
    return orderByReads(table, reads, new Int32Array(size).fill(-1), new Map()) !== undefined;
  const before = sessionPredecessors(table, committed);
  const visibilityIn = level === 'causal' ? causalPast : () => ({ isVisible: isReadFrom });
  return keepsVisibility(table, reads, { before, known, visibilityIn, shouldStop });

  /** Whether `t` read from `writer`, or follows it in the same session. */
  function isReadFrom(writer: number, t: number): boolean {
    if (process[writer] === process[t] && invoked[writer]! < invoked[t]!) return true;
    for (let read = firstOp[t]!; read < firstOp[t + 1]!; read++) {
      if (isWrite[read] === 0 && source[read]! >= 0 && transactionOf[source[read]!] === writer) return true;
    }
    return false;
  }

  /** Makes visible everything that a transaction depends on through reads and sessions. */
  function causalPast(position: Int32Array): Visibility {
    const visited = new Int32Array(size).fill(-1);
    const stack: number[] = [];
    return {
      isVisible: (writer, t) => visited[writer] === t,
      enter(t, from) {
        const visit = (other: number): void => {
          if (visited[other] === t || position[other]! < from) return;
          visited[other] = t;
          stack.push(other);
        };
        visited[t] = t;
        stack.push(t);
        while (stack.length > 0) {
          const v = stack.pop()!;
          if (before[v]! >= 0) visit(before[v]!);
          for (let op = firstOp[v]!; op < firstOp[v + 1]!; op++) {
            if (isWrite[op] === 0 && source[op]! >= 0) visit(transactionOf[source[op]!]!);
          }
        }
      },
    };
  }
}
