// Whether a run suggests that its test could not be valid even on a fixed store.

import { withoutMutantGoal } from '../../verdict/conclude.ts';
import { scenarioCheck } from '../../verdict/names.ts';
import type { RunOutcome } from '../runner/attempt.ts';

/** A violation may keep any other goal from being shown, but must not hide that the scenario or the harness got stuck. */
export function isUndecided({
  conclusion,
  checklist,
  violations,
}: Pick<RunOutcome, 'conclusion' | 'checklist' | 'violations'>): boolean {
  if (conclusion === 'valid') return false;
  if (checklist === undefined) return true;
  // With a mutant, a run without a violation is always unknown.
  const open = withoutMutantGoal(checklist).filter((item) => item.status === 'not-shown');
  if (conclusion !== 'violation') return open.length > 0;
  // A node that crashes as it starts fails its step and the last heal.
  if (violations.some(({ shape }) => shape === 'crashes')) return false;
  return open.some(({ name, obstacle }) => name === scenarioCheck || obstacle === 'harness-failure');
}
