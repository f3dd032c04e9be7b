// The result of checking transactions: a verdict for each isolation level, with proofs for those that are violated.

import type { AnomalyList } from './anomalies.ts';
import type { CycleEdge } from './graph/shortest-cycle.ts';
import type { Level, LevelVerdicts } from './levels.ts';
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
