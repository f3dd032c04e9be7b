// Annotates a linearizability violation with the weaker guarantees that still hold.

import type { Budget, CheckResult } from '../checker.ts';
import type { History } from '../history/history.ts';
import { isLoss, losesAcknowledgedWrite } from '../known-violations.ts';
import type { ReportInput } from './consistency-report.ts';
import { hasLastingLoss } from './lasting-loss.ts';
import { asSuspectedLoss, linearizabilityCheckers } from './missing-data.ts';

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
  const violations = (result.counterexamples ?? []).map(asSuspectedLoss);
  const missedWrites = new Set(
    violations.flatMap(({ shape, culprit }) => (shape === 'stale-read' ? [culprit] : [])),
  );
  const losses = violations.filter(isLoss);
  const loss = losses.some(losesAcknowledgedWrite) ? 'acknowledged' : losses.length > 0 ? 'read' : undefined;
  const isLasting = hasLastingLoss(history, losses);
  const consistency = consistencyReport(
    history,
    { ...input, missedWrites, loss, isLasting, violatedKey: violations[0]?.key },
    budget,
  );
  return consistency === undefined ? result : { ...result, consistency };
}
