// Finds acknowledged writes that a watch skipped, although they returned no revision. The operations before and after such a write
// bound its revision, and a watch that covers the whole range must have an event for it.

import { firstIndex } from '../../../first-index.ts';
import { agree, type Facts } from '../facts/facts.ts';
import { coveredRanges } from '../facts/watch-coverage.ts';
import { hasWritten, type Write } from '../facts/writes.ts';
import type { KvCall } from '../specification/kv-history.ts';
import type { ChangeLog } from './change-log.ts';
import { type Findings, writeNoun } from './findings.ts';
import type { CheckedWatch } from './watches.ts';

/** A revision that the store had at some moment during a call. */
interface Bound {
  readonly call: KvCall;
  readonly revision: number;
}

export function findSkippedWrites(
  facts: Facts,
  log: ChangeLog,
  watches: readonly CheckedWatch[],
  allow: readonly string[],
  found: Findings,
): void {
  const { calls } = facts.kv;
  const unnumbered = calls
    .flatMap((call, index) =>
      hasWritten(call) && Number.isNaN(facts.revisions[index]) ? (facts.writes.byCall[index] ?? []) : [],
    )
    .filter(({ isUnique, value }) => isUnique || value === undefined || !allow.includes('unchanged'));
  if (unnumbered.length === 0) return;
  const bounds = calls
    .map((call, index) => ({ call, revision: facts.revisions[index] as number }))
    .filter(({ revision }) => !Number.isNaN(revision));
  const before = runningBest(
    bounds.toSorted((a, b) => a.call.completedAt - b.call.completedAt),
    (a, b) => a > b,
  );
  const after = runningBest(
    bounds.toSorted((a, b) => b.call.invokedAt - a.call.invokedAt),
    (a, b) => a < b,
  );
  const suspects = unnumbered.flatMap((write) => {
    const low = before(({ completedAt }) => completedAt > write.call.invokedAt);
    const high = after(({ invokedAt }) => invokedAt < write.call.completedAt);
    const first = (low?.revision ?? facts.kv.dialect.initialRevision) + 1;
    return high === undefined || mayBeKnown(write, first, high.revision, log)
      ? []
      : [{ write, first, low, high }];
  });
  suspects.sort((a, b) => a.first - b.first);
  const byWatch = new Map(watches.map((each) => [each.watch, each]));
  for (const { watch, first, last } of coveredRanges(facts.kv.watches, ['split', 'overtaken'])) {
    if (first > last) continue;
    const checked = byWatch.get(watch) as CheckedWatch;
    for (let i = firstIndex(suspects.length, (n) => (suspects[n]?.first as number) >= first); ; i++) {
      const { write, low, high } = suspects[i] ?? {};
      if (write === undefined || high === undefined || (low?.revision ?? -Infinity) > last) break;
      const max = high.revision - Number(hasWritten(high.call));
      if (max > last || !write.key.startsWith(watch.prefix)) continue;
      const change = { ...write, isDelete: write.value === undefined, revision: undefined };
      const at = checked.deliveries.findIndex(({ event, revision }) => event !== undefined && revision > max);
      const clause = `skipped ${writeNoun(change)} and delivered revision ${found.revision(checked.deliveries[at]?.revision as number)}`;
      const others = [low?.call.id, write.call.id, high.call.id];
      checked.report({ kind: 'missed', clause, at, missing: { change, near: max + 0.5 }, others });
      break;
    }
  }
}

/** Whether a known change between the two revisions may be this write. */
function mayBeKnown(write: Write, first: number, last: number, log: ChangeLog): boolean {
  for (let [, change] = log.around(write.key, first - 1); change !== undefined && change.revision <= last;) {
    if (agree(write, change)) return true;
    [, change] = log.around(write.key, change.revision);
  }
  return false;
}

/** Returns a function that finds the best bound among those before the first one that `isPast`. */
function runningBest(
  bounds: readonly Bound[],
  isBetter: (a: number, b: number) => boolean,
): (isPast: (call: KvCall) => boolean) => Bound | undefined {
  const best = [...bounds];
  for (let i = 1; i < best.length; i++)
    if (!isBetter((best[i] as Bound).revision, (best[i - 1] as Bound).revision))
      best[i] = best[i - 1] as Bound;
  return (isPast) => best[firstIndex(bounds.length, (i) => isPast((bounds[i] as Bound).call)) - 1];
}
