// Checks the invariants of the nodes' status samples, and of their lists of members.

import { invariantChecker } from '../status/invariant-checker.ts';
import { memberComparisons } from '../status/member-invariant.ts';
import type { CheckedRun } from './check.ts';
import { nothingToSay, type Outcome } from './outcome.ts';
import { selfCounted } from './run-checker.ts';

export async function checkStatus(run: CheckedRun): Promise<Outcome> {
  const { statusLines, timeline, plan } = run;
  if (statusLines === undefined && memberComparisons(timeline.history).count === 0) return nothingToSay;
  return selfCounted(invariantChecker(statusLines, plan.allow ?? []), run);
}
