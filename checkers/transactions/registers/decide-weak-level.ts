// Read committed, read atomic and causal consistency: what a transaction must see of the others.

import { AncestorSearch, cycleThrough } from '../graph/ancestor-search.ts';
import { sortVertices } from '../graph/precedence.ts';
import type { LevelDecision } from '../levels.ts';
import { sessionPredecessors } from '../session-order.ts';
import type { RowPair, TransactionTable } from '../transaction-table.ts';
import type { ShouldStop } from '../work-limit.ts';
import { decideVisibility, readsFrom, type Visibility } from './decide-visibility.ts';
import type { RegisterReads } from './register-reads.ts';

export type WeakLevel = 'read-committed' | 'read-atomic' | 'causal';

export function decideWeakLevel(
  table: TransactionTable,
  reads: RegisterReads,
  level: WeakLevel,
  known: readonly RowPair[],
  shouldStop: ShouldStop,
): LevelDecision {
  if (shouldStop(table.opCount)) return { verdict: 'unknown', progress: 0 };
  if (level === 'read-committed') return decideReadCommitted(table, reads);
  const before = sessionPredecessors(table, reads.committed);
  const visibilityIn = level === 'causal' ? causalPast(table, reads, before) : () => directPast(table, reads);
  return decideVisibility(table, reads, { before, known, visibilityIn }, shouldStop);
}

/** Only circular reads can still violate this level: versions can have any order that agrees with the reads. */
function decideReadCommitted(table: TransactionTable, reads: RegisterReads): LevelDecision {
  const graph = readsFrom(table, reads, new Int32Array(table.size).fill(-1));
  const order = sortVertices(graph);
  return 'from' in order
    ? { verdict: 'broken', findRows: () => cycleThrough(graph, order) }
    : { verdict: 'holds' };
}

/** Makes visible what a transaction read from, and all that precedes it in its session. */
function directPast(
  { isWrite, firstOp, process, invoked }: TransactionTable,
  { source, transactionOf }: RegisterReads,
): Visibility {
  return {
    enter: () => 0,
    isVisible(writer, t) {
      if (process[writer] === process[t] && invoked[writer]! < invoked[t]!) return true;
      for (let read = firstOp[t]!; read < firstOp[t + 1]!; read++) {
        if (isWrite[read] === 0 && source[read]! >= 0 && transactionOf[source[read]!] === writer) return true;
      }
      return false;
    },
    witnessesOf: () => [],
  };
}

/** Makes visible everything that a transaction depends on through reads and sessions. */
function causalPast(
  table: TransactionTable,
  reads: RegisterReads,
  before: Int32Array,
): (position: Int32Array) => Visibility {
  const graph = readsFrom(table, reads, before);
  return (position) => {
    const past = new AncestorSearch(graph, position);
    return {
      enter(t, from) {
        past.begin(from);
        past.add(t, -1);
        return past.expand();
      },
      isVisible: (writer) => past.has(writer),
      witnessesOf: (writer) => past.pathFrom(writer),
    };
  };
}
