// Shows that no order of some writers is possible: a cycle for each order.

import { WW } from '../graph/graph.ts';
import type { CycleEdge } from '../graph/shortest-cycle.ts';
import type { AssumedCycle } from '../isolation-analysis.ts';
import type { TransactionTable } from '../transaction-table.ts';
import type { ShouldStop } from '../work-limit.ts';
import { type CycleRules, inferCycle } from './infer-cycle.ts';
import { type RegisterReads, SKIP } from './register-reads.ts';

/** Nested assumptions are hard to follow, and their number doubles with each. */
const maxAssumptions = 4;

/** Returns one cycle without assumptions if there is one. Empty if too many orders would have to be tried. */
export function inferCases(
  table: TransactionTable,
  reads: RegisterReads,
  rules: CycleRules,
  shouldStop: ShouldStop,
): readonly AssumedCycle[] {
  for (let depth = 0; depth <= maxAssumptions; depth++) {
    const cases = casesAfter([], depth);
    if (cases.length > 0) return cases;
  }
  return [];

  /** `depth` is the number of further assumptions that each case may make. */
  function casesAfter(assumed: readonly CycleEdge[], depth: number): readonly AssumedCycle[] {
    const edges = inferCycle(table, reads, { ...rules, known: assumed }, shouldStop);
    if (edges.length > 0) return [{ assumed, edges }];
    if (depth === 0) return [];
    let best: readonly AssumedCycle[] = [];
    for (const [order, opposite] of openPairs(table, reads, assumed)) {
      if (best.length === depth + 1 || shouldStop(assumed.length + 1)) break;
      const some = casesAfter([...assumed, order], depth - 1);
      const others = some.length === 0 ? [] : casesAfter([...assumed, opposite], depth - 1);
      const isShorter = best.length === 0 || some.length + others.length < best.length;
      if (others.length > 0 && isShorter) best = [...some, ...others];
    }
    return best;
  }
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
