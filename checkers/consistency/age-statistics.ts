// Distributions of the age of stale reads, by node and by fault.

import type { AgeStatistics, Ages, Distribution } from '../consistency-report.ts';
import type { FaultOfNode } from '../faults/node-faults.ts';
import type { History } from '../history/history.ts';
import { pushTo } from '../push-to.ts';
import { quantiles } from '../quantiles.ts';
import type { StaleRead } from './stale-reads.ts';

export function ageStatistics(
  history: History,
  stale: readonly StaleRead[],
  faults: readonly FaultOfNode[],
  hasNoTimes: boolean,
): AgeStatistics {
  const byNode = new Map<string, StaleRead[]>();
  const byFault = new Map<string, StaleRead[]>();
  let atIsolatedNodes = 0;
  for (const read of stale) {
    const node = history.node(read.id);
    if (node !== undefined) pushTo(byNode, node, read);
    const until = history.time(read.id);
    const overlapping = faults.filter(
      (fault) => fault.node === node && fault.from <= until && fault.to >= until - read.nanos,
    );
    if (overlapping.some(({ kind, to }) => kind === 'cut-off' && to >= until)) atIsolatedNodes++;
    const names = new Set(overlapping.map(({ fault }) => fault));
    for (const name of names.size === 0 ? ['none'] : names) pushTo(byFault, name, read);
  }
  const [oldest] = stale.toSorted((a, b) => b.nanos - a.nanos);
  const inOrder = stale.toSorted((a, b) => history.partner(a.id) - history.partner(b.id));
  const [first, last] = [inOrder[0], inOrder.at(-1)];
  return {
    ...agesOf(stale, hasNoTimes),
    ...(oldest && { oldest: oldest.id }),
    ...(first && last && { first: first.id, last: last.id }),
    atIsolatedNodes,
    byNode: byName(byNode).map(([node, reads]) => ({ node, ...agesOf(reads, hasNoTimes) })),
    byFault: byName(byFault).map(([fault, reads]) => ({ fault, ...agesOf(reads, hasNoTimes) })),
  };
}

function byName(groups: ReadonlyMap<string, StaleRead[]>): [string, StaleRead[]][] {
  return [...groups].sort(([a], [b]) => a.localeCompare(b, 'en', { numeric: true }));
}

function agesOf(reads: readonly StaleRead[], hasNoTimes: boolean): Ages {
  return {
    count: reads.length,
    ...(hasNoTimes ? {} : { ms: distribution(reads.map(({ nanos }) => Math.round(nanos / 1e4) / 100)) }),
    versions: distribution(reads.map(({ versions }) => versions)),
  };
}

function distribution(values: readonly number[]): Distribution {
  const [p50, p95, max] = quantiles(values, [0.5, 0.95, 1]) as [number, number, number];
  return { p50, p95, max };
}
