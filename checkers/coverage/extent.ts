// How much was tested, in one run or in many: the nodes, the faults and the operations. Pure.

import type { History } from '../history/history.ts';
import { list } from '../linearizability/explain/describe-operation.ts';
import { plural } from '../plural.ts';
import { isClientCall } from './call-coverage.ts';
import type { CoveragePlan } from './coverage.ts';
import { effectCounts, faultCoverage } from './fault-coverage.ts';

export interface Extent {
  /** The sizes of the clusters, in ascending order. */
  readonly nodes: readonly number[];
  /** By planned fault, how often it took effect. */
  readonly faults: Readonly<Record<string, number>>;
  readonly operations: number;
}

interface RecordedRun {
  readonly plan: Pick<CoveragePlan, 'faults' | 'targets'> & { readonly nodes: readonly string[] };
  readonly history: History;
}

const sum = (counts: readonly number[]): number => counts.reduce((total, count) => total + count, 0);

export function extentOf({ plan, history }: RecordedRun): Extent {
  const faults = effectCounts(faultCoverage(history, plan.faults, plan.targets));
  let operations = 0;
  for (let index = 0; index < history.length; index++) if (isClientCall(history, index)) operations++;
  // A history file need not name its nodes.
  const nodes = plan.nodes.length === 0 ? [] : [plan.nodes.length];
  return { nodes, faults, operations };
}

/** Undefined if one of them is, since a count that leaves out some runs could call a tested fault untested. */
export function sumOfExtents(extents: readonly (Extent | undefined)[]): Extent | undefined {
  if (!extents.every((each) => each !== undefined)) return undefined;
  const faults = new Map<string, number>();
  for (const [name, count] of extents.flatMap((each) => Object.entries(each.faults)))
    faults.set(name, (faults.get(name) ?? 0) + count);
  return {
    nodes: [...new Set(extents.flatMap(({ nodes }) => nodes))].sort((a, b) => a - b),
    faults: Object.fromEntries(faults),
    operations: sum(extents.map(({ operations }) => operations)),
  };
}

/** Whether it is known, and covers at least one run. */
export function hasRuns(extent: Extent | undefined): extent is Extent {
  return extent !== undefined && extent.nodes.length > 0;
}

/** Such as `3 nodes, 41 faults, 12,034 operations`. */
export function extentText({ nodes, faults, operations }: Extent): string {
  const sizes = list([...nodes.slice(0, -1).map(String), plural(nodes.at(-1) ?? 0, 'node')]);
  const total = sum(Object.values(faults));
  return `${sizes}, ${total === 0 ? 'no faults' : plural(total, 'fault')}, ${plural(operations, 'operation')}`;
}
