// Checks the invariants of the nodes' status samples, and of their lists of members.

import type { CheckedRun } from '../../outcomes/check.ts';
import { nothingToSay, type Outcome } from '../../outcomes/outcome.ts';
import { selfCounted } from '../../outcomes/run-checker.ts';
import { invariantChecker } from './invariant-checker.ts';
import { memberComparisons } from './member-invariant.ts';

export async function checkStatus(run: CheckedRun): Promise<Outcome> {
  const { statusLines, timeline, plan } = run;
  if (statusLines === undefined && memberComparisons(timeline.history).count === 0) return nothingToSay;
  return selfCounted(invariantChecker(statusLines, plan.allow ?? []), run);
}
