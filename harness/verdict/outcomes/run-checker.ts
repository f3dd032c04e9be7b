// Runs a `Checker` as one of the checks of a run.

import { type Checker, type CheckResult, checkSafely } from '../../../checkers/checker.ts';
import { noEvidence } from '../../../checkers/item-evidence.ts';
import type { CheckedRun } from './check.ts';
import { asOneCheck, type Outcome } from './outcome.ts';

export function runChecker(
  checker: Checker,
  { timeline, isPartial, budget }: CheckedRun,
): Promise<CheckResult> {
  return checkSafely(checker, timeline.history, budget, { isPartial });
}

/** For a checker of something other than the operations. Its count moves from the result to the item. */
export async function selfCounted(checker: Checker, run: CheckedRun): Promise<Outcome> {
  const { evidence = noEvidence, ...result } = await runChecker(checker, run);
  return asOneCheck(checker.name, result, evidence);
}
