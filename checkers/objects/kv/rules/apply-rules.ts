// Rules that prove a violation directly from a few operations, and name it. They explain an invalid history better than a failed search
// does, but a history that passes them is not valid yet.

import type { Budget } from '../../../checker.ts';
import { timedOutFinalPhase } from '../../../faults/final-timeout.ts';
import type { History } from '../../../history/history.ts';
import type { Facts } from '../facts/facts.ts';
import { ChangeLog, type KnownChange } from './change-log.ts';
import { reportContradiction, strayEntries, strayKey } from './contradictions.ts';
import type { Findings } from './findings.ts';
import { Lifetimes } from './lifetimes.ts';
import { findDecreasing } from './monotonic-revisions.ts';
import { findDifferingSnapshots } from './same-revision.ts';
import { checkSnapshot } from './snapshots.ts';
import { findSkippedWrites } from './unnumbered-writes.ts';
import { CheckedWatch } from './watches.ts';

/** Stops early if the budget is exhausted. Returns whether revisions and versions are a consistent order of the writes. */
export function applyRules(facts: Facts, allow: readonly string[], found: Findings, budget: Budget): boolean {
  const { calls, dialect } = facts.kv;
  for (const contradiction of facts.contradictions) reportContradiction(contradiction, found);
  const hasConflicts = found.counts.has('conflicting');
  const log = new ChangeLog(facts);
  // A rejection is placed by the revisions around it, which must be right for that.
  const placesRejections = dialect.hasRevisions && !hasConflicts && !allow.includes('decreased');
  const hasLowWrite = findDecreasing(calls, placesRejections ? log : undefined, found);
  const lifetimes = new Lifetimes(facts, found);
  for (const [index, call] of calls.entries()) {
    if (index % 1024 === 0 && budget.giveUp(0) !== undefined) break;
    if (call.entries === undefined && (call.deleted !== false || call.outcome !== 'ok')) continue;
    const [stray] = strayEntries(call);
    if (stray !== undefined) found.add('unexpected', () => strayKey(call, stray, found));
    else if (call.revision !== undefined) checkSnapshot(call, facts, log, found);
    else if (call.entries !== undefined && call.mayBeStale !== true) lifetimes.check(call);
  }
  if (!dialect.deletesTakeRevisions) findDifferingSnapshots(calls, found);
  checkWatches(facts, log, allow, found, !hasConflicts && !hasLowWrite);
  return !hasConflicts && !hasLowWrite;
}

function checkWatches(
  facts: Facts,
  log: ChangeLog,
  allow: readonly string[],
  found: Findings,
  isOrdered: boolean,
): void {
  const watches = facts.kv.watches.map(
    (watch) => new CheckedWatch(watch, log.under(watch.prefix), allow, found),
  );
  const invocationOf = ({ revision }: KnownChange): number =>
    facts.kv.calls[facts.byRevision.get(revision)?.writer ?? -1]?.invokedAt ?? -1;
  for (const watch of watches) watch.check(invocationOf);
  if (isOrdered && watches.length > 0) findSkippedWrites(facts, log, watches, allow, found);
  const { history } = found;
  const finalFrom = timedOutFinalPhase(history);
  if (finalFrom === undefined) return;
  for (const watch of watches)
    watch.checkCaughtUp((change, poll) => isOverdue(history, finalFrom, change, poll));
}

/** Whether the change had been known for half of the final phase when the poll began. */
function isOverdue(history: History, finalFrom: number, { by }: KnownChange, poll: number): boolean {
  const start = history.time(finalFrom);
  const waited = history.time(poll) - Math.max(start, history.time(history.partner(by)));
  return waited >= (history.time(history.length - 1) - start) / 2;
}
