// Finds a cycle of a few register transactions that violate an isolation level on their own.

import type { CycleEdge } from '../graph/shortest-cycle.ts';
import type { LevelCycle } from '../isolation-analysis.ts';
import type { Level } from '../levels.ts';
import type { TransactionTable } from '../transaction-table.ts';
import type { OrderRules } from '../version-orders/intervals.ts';
import { type ShouldStop, shareOf } from '../work-limit.ts';
import { decideLevel, isSearched, rulesOf } from './decide-level.ts';
import { inferCases } from './infer-cases.ts';
import type { CycleRules } from './infer-cycle.ts';
import { type RegisterReads, registerReads } from './register-reads.ts';
import { operationsIn, selectTransactions } from './select-transactions.ts';
import { shrinkViolation } from './shrink-violation.ts';

/** `violating` are rows that violate the level. Undefined if no short proof was found in time. */
export function explainLevel(
  table: TransactionTable,
  reads: RegisterReads,
  level: Level,
  violating: readonly number[],
  shouldStop: ShouldStop,
): LevelCycle | undefined {
  const shouldStopShrinking = shareOf({ opCount: operationsIn(table, violating) }, shouldStop);
  const isBroken = (subset: readonly number[]): boolean => {
    const selected = selectTransactions(table, reads, subset);
    return decideLevel(selected, registerReads(selected), level, shouldStopShrinking).verdict === 'broken';
  };
  const rows = shrinkViolation(violating, isBroken, shouldStopShrinking);
  const selected = selectTransactions(table, reads, rows);
  const selectedReads = registerReads(selected);
  const cases = inferCases(selected, selectedReads, cycleRules(level), shareOf(selected, shouldStop)).map(
    ({ assumed, edges }) => ({ assumed: assumed.map(inWholeTable), edges: edges.map(inWholeTable) }),
  );
  if (cases.length === 0) return undefined;
  return { level, edges: cases.flatMap(({ edges }) => edges), ...(cases.length === 1 ? {} : { cases }) };

  /** The edge between the same transactions in the whole table, about the same write. */
  function inWholeTable({ from, to, kind, about, inferredFrom = [] }: CycleEdge): CycleEdge {
    return {
      from: rows[from]!,
      to: rows[to]!,
      kind,
      about: about < 0 ? about : writeIn(about),
      ...(inferredFrom.length === 0 ? {} : { inferredFrom: inferredFrom.map(inWholeTable) }),
    };
  }

  function writeIn(write: number): number {
    const t = rows[selectedReads.transactionOf[write]!]!;
    const key = selected.keyName(selected.opKey[write]!);
    for (let op = table.firstOp[t]!; op < table.firstOp[t + 1]!; op++) {
      if (table.isWrite[op] === 1 && table.opKey[op] === key && table.opValue[op] === selected.opValue[write])
        return op;
    }
    return -1;
  }
}

function cycleRules(level: Level): CycleRules {
  if (level === 'read-atomic' || level === 'causal') return { snapshots: true, time: 'sessions' };
  const { snapshots = false, time }: OrderRules = isSearched(level) ? rulesOf[level] : {};
  return { snapshots, time };
}
