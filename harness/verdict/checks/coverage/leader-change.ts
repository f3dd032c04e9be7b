// Warns if faults hit the leader but caused no failover, which a longer fault might have.

import { faultSpans } from '../../../../checkers/faults/fault-spans.ts';
import type { History } from '../../../../checkers/history/history.ts';
import { unchecked } from '../../../../checkers/unchecked-item.ts';
import { type LeaderLine, liveClaims } from '../../../facts/leader-claims.ts';
import type { PlanSummary } from '../../../facts/plan-summary.ts';
import { faultTraits } from '../../../nemesis/registry.ts';
import type { CheckedRun } from '../../outcomes/check.ts';
import { hasFailedOrStalled, nothingToSay, type Outcome } from '../../outcomes/outcome.ts';

const advice = 'raise --nemesis-interval (which lengthens faults) and --time-limit';

export function checkLeaderChange(
  { plan, timeline, leaderLines = [] }: CheckedRun,
  earlier: Outcome,
): Outcome {
  // Longer faults would not help a cluster that has failed under these, and a scenario times its own.
  const why =
    hasFailedOrStalled(earlier) || plan.scenario !== undefined
      ? undefined
      : whyNoLeaderChange(plan, timeline.history, leaderLines);
  if (why === undefined) return nothingToSay;
  return { items: [unchecked({ level: 'warning', name: 'failover', why, isOfOneRun: true })] };
}

/** A test with partitions says whether it had a failover anyway. */
export function whyNoLeaderChange(
  { nodes, faults }: Pick<PlanSummary, 'nodes' | 'faults'>,
  history: History,
  lines: readonly LeaderLine[],
): string | undefined {
  const { node: leader, isInferred } = lines.find(({ term }) => term !== undefined) ?? {};
  // A leader that was only inferred may be a fixed primary, which no fault replaces.
  if (nodes.length < 2 || !leader || isInferred || liveClaims(lines).changes > 1) return undefined;
  if (faults.some(({ name }) => name === 'partition')) return undefined;
  const bands = faults.filter(({ name }) => faultTraits(name).effect !== 'other');
  const seconds = faultSpans(history, bands)
    .filter(({ outcome }) => outcome.evidence.targets?.includes(leader) ?? true)
    .map(({ from, to }) => (to - from) / 1e9)
    .filter((length) => length > 0);
  if (seconds.length === 0) return undefined;
  const longest = seconds.reduce((max, each) => Math.max(max, each)).toFixed(1);
  return `the leader never changed, although faults hit ${leader} for up to ${longest} s; if failover takes longer than that, ${advice}`;
}
