// A threshold counts only the test's own calls.

import { addedMarkOf } from '../../../checkers/history/added-calls.ts';
import type { History } from '../../../checkers/history/history.ts';
import type { PlannedAdditions } from '../../facts/additions.ts';
import { type LapPlan, unpinnedSelections } from '../released/counted-calls.ts';

export type CountedPlan = LapPlan & Pick<PlannedAdditions, 'isPinned'>;

/** Selections of the invocations, none of which is empty. A pinned test has at most one. Of several, the best figure counts. */
export function countedCalls(
  history: History,
  invocations: readonly number[],
  plan: CountedPlan,
): readonly (readonly number[])[] {
  const selections = plan.isPinned
    ? [invocations.filter((index) => addedMarkOf(history, index) === undefined)]
    : unpinnedSelections(history, invocations, plan);
  return selections.filter((calls) => calls.length > 0);
}
