// Annotates a linearizability violation with the weaker guarantees that still hold.

import { type Budget, type CheckResult, withDeadline } from '../checker.ts';
import type { History } from '../history/history.ts';
import { isLoss, losesAcknowledgedWrite } from '../known-violations.ts';
import type { ReportInput } from './consistency-report.ts';
import { hasLastingLoss } from './lasting-loss.ts';
import { linearizabilityCheckers } from './missing-data.ts';

/** The verdict is settled, and the user is waiting for it. */
const maxMs = 2_000;

export async function withConsistency(
  result: CheckResult,
  history: History,
  input: ReportInput,
  budget: Budget,
): Promise<CheckResult> {
  const isViolated = linearizabilityCheckers.some((name) => result.parts?.[name]?.validity === 'invalid');
  if (!isViolated) return result;
  // Loaded lazily, because most histories are valid.
  const { consistencyReport } = await import('./consistency-report.ts');
  const missedWrites = new Set(
    (result.counterexamples ?? []).flatMap(({ shape, culprit }) => (shape === 'stale-read' ? [culprit] : [])),
  );
  const losses = (result.counterexamples ?? []).filter(isLoss);
  const loss = losses.some(losesAcknowledgedWrite) ? 'acknowledged' : losses.length > 0 ? 'read' : undefined;
  const isLasting = hasLastingLoss(history, losses);
  const consistency = consistencyReport(
    history,
    { ...input, missedWrites, loss, isLasting },
    withDeadline(maxMs, budget),
  );
  if (consistency === undefined) return result;
  if (result.counterexamples?.[0]?.ignoredStatus === undefined) return { ...result, consistency };
  const summary = 'The history is not linearizable, but it may misrepresent what the store answered.';
  return { ...result, consistency: { ...consistency, summary } };
}
