// Shows that no order of some writers is possible: a cycle for each order.

import { WW } from '../graph/graph.ts';
import type { CycleEdge } from '../graph/shortest-cycle.ts';
import type { AssumedCycle } from '../isolation-analysis.ts';
import type { TransactionTable } from '../transaction-table.ts';
import { type CycleRules, inferCycle } from './infer-cycle.ts';
import { type RegisterReads, SKIP } from './register-reads.ts';

/** Nested assumptions are hard to follow, and their number doubles with each. */
const maxAssumptions = 4;

/** Returns one cycle without assumptions if there is one. Empty if too many orders would have to be tried. */
export function inferCases(
  table: TransactionTable,
  reads: RegisterReads,
  rules: CycleRules,
  assumed: readonly CycleEdge[] = [],
): readonly AssumedCycle[] {
  const edges = inferCycle(table, reads, { ...rules, known: assumed });
  if (edges.length > 0) return [{ assumed, edges }];
  if (assumed.length === maxAssumptions) return [];
  let best: readonly AssumedCycle[] = [];
  for (const pair of openPairs(table, reads, assumed)) {
    const cases = pair.map((order) => inferCases(table, reads, rules, [...assumed, order]));
    const isComplete = cases.every((some) => some.length > 0);
    const all = cases.flat();
    if (isComplete && (best.length === 0 || all.length < best.length)) best = all;
    if (best.length === 2) break;
  }
  return best;
}

/** Both orders of every pair of transactions that wrote the same key. */
function* openPairs(
  { opCount, isWrite, opKey }: TransactionTable,
  { source, transactionOf }: RegisterReads,
  assumed: readonly CycleEdge[],
): Generator<readonly [CycleEdge, CycleEdge]> {
  const writes = Array.from({ length: opCount }, (_, op) => op).filter(
    (op) => isWrite[op] === 1 && source[op] !== SKIP,
  );
  for (const [i, b] of writes.entries()) {
    for (const a of writes.slice(0, i)) {
      const [from, to] = [transactionOf[a]!, transactionOf[b]!];
      const isKnown = assumed.some((edge) => edge.about === a || edge.about === b);
      if (opKey[a] !== opKey[b] || from === to || isKnown) continue;
      yield [
        { from, to, kind: WW, about: b },
        { from: to, to: from, kind: WW, about: a },
      ];
    }
  }
}
