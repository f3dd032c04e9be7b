// The nodes of a run that still served stale reads at its final timeout.

import { type DataKind, finalReadsOf } from '../../../checkers/consistency/final-reads.ts';
import { mayKeepWrites } from '../../../checkers/consistency/shared-writes.ts';
import { finalStateOf } from '../../../checkers/consistency/stale-nodes.ts';
import { guarantees } from '../../../checkers/guarantees.ts';
import type { History } from '../../../checkers/history/history.ts';
import type { JudgedPlan } from '../../facts/recorded-facts.ts';

const kindsByWorkload = new Map<unknown, DataKind>([
  ['register', 'register'],
  ['set', 'set'],
  ['append', 'transactions'],
  ['wr', 'transactions'],
]);

export interface StaleReplica {
  readonly node: string;
  readonly missing: number;
  /** The number of acknowledged writes. */
  readonly writes: number;
}

type Plan = Pick<JudgedPlan, 'workload' | 'checker' | 'lapCalls' | 'allow'>;

/** What the run's workload stores; undefined if its nodes are not checked, or may serve no stale read. */
function kindWithStaleReads(plan: Plan): DataKind | undefined {
  if (plan.lapCalls === undefined || plan.checker?.checker === 'linearizable') return undefined;
  return kindsByWorkload.get(plan.workload);
}

export function staleReplicasOf(history: History, plan: Plan): readonly StaleReplica[] {
  const kind = kindWithStaleReads(plan);
  if (kind === undefined) return [];
  const final = finalReadsOf(history);
  if (final?.haveWaited !== true || mayKeepWrites(history, kind, plan.allow)) return [];
  const { writes, staleNodes } = finalStateOf(history, final, { kind });
  const countsLosses = kind === 'register' || ignoresLosses(plan);
  return staleNodes.flatMap(({ node, missing }) => {
    const owed = missing.filter(({ isElsewhere }) => isElsewhere || countsLosses);
    return owed.length === 0 ? [] : { node, missing: owed.length, writes };
  });
}

/** Other checkers report a write that no node has themselves. */
function ignoresLosses({ checker }: Plan): boolean {
  return checker?.checker === 'consistency' && guarantees.some((level) => level === checker.level);
}
