// The version of a test that was saved before tests recorded theirs. Pure.

import type { TestVersion } from '../../facts/additions.ts';
import type { PlanSummary } from '../../facts/plan-summary.ts';

/** Version 0.7.0 was the first to store the recovery timeout. */
export function versionOfReleasedRun({
  additions,
  recoveryTimeoutMs,
}: Partial<PlanSummary>): TestVersion | undefined {
  if (additions !== undefined) return undefined;
  return recoveryTimeoutMs === undefined ? '0.6' : '0.7';
}

const releaseDayOf07 = '2026-12-31';

/** Versions 0.6.0 and 0.7.0 wrote findings alike. One that 0.7.0 can have written may need its keys to fail again. */
export function versionOfReleasedFinding(failedOn: string): TestVersion {
  return failedOn >= releaseDayOf07 ? '0.7' : '0.6';
}
