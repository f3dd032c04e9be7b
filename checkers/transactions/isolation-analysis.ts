// The result of checking transactions: a verdict for each isolation level, with proofs for those that are violated.

import { groupedDigits } from '../grouped-digits.ts';
import type { AnomalyList } from './anomalies.ts';
import type { CycleEdge } from './graph/shortest-cycle.ts';
import type { Level, LevelDecision, LevelVerdicts } from './levels.ts';
import type { TransactionTable } from './transaction-table.ts';

/** A cycle that violates a level and all stronger ones. */
export interface LevelCycle {
  readonly level: Level;
  readonly edges: readonly CycleEdge[];
  /** If only all orders of some writers together prove the violation: a cycle for each order. `edges` is the union of their edges. */
  readonly cases?: readonly AssumedCycle[];
}

export interface AssumedCycle {
  /** The assumed order of a key's writers. */
  readonly assumed: readonly CycleEdge[];
  readonly edges: readonly CycleEdge[];
}

export interface IsolationAnalysis {
  /** The table that was checked, with the same rows as the whole table. */
  readonly table: TransactionTable;
  readonly verdicts: LevelVerdicts;
  readonly anomalies: AnomalyList;
  readonly cycles: readonly LevelCycle[];
  /** The write that an edge is about; undefined for process and real-time edges. */
  readonly writeOf: (edge: CycleEdge) => number | undefined;
  /** A serial order of the transactions that respects real time, if there is one. */
  readonly order?: Int32Array;
  /** Why some levels have no verdict. */
  readonly reason?: string;
  /** Whether more time could decide the remaining levels. */
  readonly isOutOfTime?: boolean;
}

/** `decision` is that of the search which was stopped, if one had begun. */
export function outOfTime(
  table: TransactionTable,
  decision: LevelDecision | undefined,
): Pick<IsolationAnalysis, 'reason' | 'isOutOfTime'> {
  return {
    isOutOfTime: true,
    reason: `the check ran out of time${progressText(table, decision, 'transactions')}`,
  };
}

/** Such as ` after it had ordered about 4,300 of 10,000 transactions`. Empty if the search had not begun. */
export function progressText(
  { size }: TransactionTable,
  decision: LevelDecision | undefined,
  rows: string,
): string {
  const ordered = decision?.verdict === 'unknown' ? Math.floor(decision.progress * size) : 0;
  return ordered === 0
    ? ''
    : ` after it had ordered about ${groupedDigits(ordered)} of ${groupedDigits(size)} ${rows}`;
}
