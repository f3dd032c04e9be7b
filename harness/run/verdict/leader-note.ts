// Adds a note if faults hit the leader but caused no failover, which a longer fault might have.

import { faultSpans } from '../../../checkers/faults/fault-spans.ts';
import type { History } from '../../../checkers/history/history.ts';
import { isJsonObject } from '../../../checkers/json.ts';
import type { PlanSummary } from '../finished-run.ts';
import { faultTraits } from '../nemesis/registry.ts';
import type { LeaderLine } from '../observers/watch-leaders.ts';
import { liveClaims } from '../run-directory/live-leaders.ts';

const advice = 'raise --nemesis-interval (which lengthens faults) and --time-limit';

/** A deposed leader that still serves shows only during a partition, so no other fault can stand in for one. */
export function leaderNote(
  { nodes, faults }: Pick<PlanSummary, 'nodes' | 'faults'>,
  history: History,
  lines: readonly LeaderLine[],
): string | undefined {
  const claims = lines.filter(({ term }) => term !== undefined);
  const hasChanged = liveClaims(lines).changes > 1;
  const bands = faults.filter(({ name }) =>
    hasChanged ? name === 'partition' : faultTraits(name).effect !== 'other',
  );
  const hits = faultSpans(history, bands).flatMap(({ from, to, outcome }) => {
    const { targets, grudge } = outcome.evidence;
    const leader = (claims.findLast(({ time }) => time <= from) ?? claims[0])?.node ?? '';
    const isHit = isJsonObject(grudge)
      ? 2 * Object(grudge[leader] ?? []).length >= nodes.length
      : !Array.isArray(targets) || targets.includes(leader);
    const isReplaced = claims.some(({ node, time }) => node !== leader && from < time && time <= to);
    return isHit ? { isReplaced, seconds: (to - from) / 1e9 } : [];
  });
  const { node: leader, isInferred } = claims[0] ?? {};
  // A leader that was only inferred may be a fixed primary, which no fault replaces.
  if (nodes.length < 2 || !leader || isInferred || hits.length === 0) return undefined;
  if (hits.some(({ isReplaced }) => isReplaced)) return undefined;
  const longest = `for up to ${hits.reduce((max, { seconds }) => Math.max(max, seconds), 0).toFixed(1)} s`;
  if (hasChanged)
    return `no other node took over while a partition cut the leader off, ${longest}; if failover takes longer than that, ${advice}`;
  return `the leader never changed, although faults hit ${leader} ${longest}; if failover takes longer than that, ${advice}`;
}
