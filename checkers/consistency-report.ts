// The part of a check result that says what still holds in a history that is not linearizable.

import type { GuaranteeVerdicts } from './guarantees.ts';

export interface ConsistencyReport {
  /** Such as "Not linearizable: the results differ from those of a single copy of the data. Still holds: monotonic reads." */
  readonly summary: string;
  /** Absent if nothing could be checked. */
  readonly guarantees?: GuaranteeVerdicts;
  /** Absent if no read was stale. */
  readonly staleReads?: AgeStatistics;
  /** Absent if no object was read by two nodes after the last write and the last fault. */
  readonly convergence?: Convergence;
}

export interface Distribution {
  readonly p50: number;
  readonly p95: number;
  readonly max: number;
}

export interface Ages {
  /** The number of stale reads. */
  readonly count: number;
  /** Absent if the history has no times. */
  readonly ms?: Distribution;
  readonly versions: Distribution;
}

export interface AgeStatistics extends Ages {
  /** The invocation index of the stalest read. */
  readonly oldest?: number;
  /** The invocation indexes of the stale reads that completed first and last. */
  readonly first?: number;
  readonly last?: number;
  /** The stale reads at nodes that were cut off from the majority during the read. */
  readonly atIsolatedNodes: number;
  readonly byNode: readonly (Ages & { readonly node: string })[];
  /** By the faults on the reading node since the newer write; `none` for reads on nodes without a fault. */
  readonly byFault: readonly (Ages & { readonly fault: string })[];
}

export interface Convergence {
  /** The objects that several nodes read at the end. */
  readonly judged: number;
  /** The keys on which two nodes' last reads differ, with those reads. */
  readonly apart: readonly { readonly key: string | undefined; readonly reads: readonly [number, number] }[];
}
