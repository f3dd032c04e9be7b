// An edge of the dependency graph as data for reports.

import type { CycleStep } from '../../counterexample.ts';
import { PROCESS, REALTIME, RW, WR } from '../graph/graph.ts';
import type { CycleEdge } from '../graph/shortest-cycle.ts';
import type { IsolationAnalysis } from '../isolation-analysis.ts';

export function dependencyOf(
  { table, writeOf }: IsolationAnalysis,
  edge: CycleEdge,
): Pick<CycleStep, 'kind' | 'write'> {
  const write = writeOf(edge);
  if (edge.kind === PROCESS) return { kind: 'process' };
  if (edge.kind === REALTIME || write === undefined) return { kind: 'realtime' };
  return {
    kind: edge.kind === WR ? 'wr' : edge.kind === RW ? 'rw' : 'ww',
    write: { key: table.keyName(table.opKey[write]!), value: table.codes.valueOf(table.opValue[write]!) },
  };
}
