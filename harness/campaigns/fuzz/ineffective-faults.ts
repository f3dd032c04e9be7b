// The faults that a campaign tried, and that never took effect, as warnings. They change no verdict.

import { list } from '../../../checkers/linearizability/explain/describe-operation.ts';
import { type UncheckedItem, unchecked } from '../../../checkers/unchecked-item.ts';
import type { Campaign } from './campaign.ts';
import { isTimedFault } from './reports/campaign-facts.ts';

export const neverTookEffect = 'tried, but never took effect';

/** Leaves out those that the checklist has, since the verdict names them, and those that no user can name. */
export function ineffectiveFaultsOf({ ineffectiveFaults = [], plan, verdict }: Campaign): readonly string[] {
  const listed = verdict.checklist.flatMap(({ kind, name }) => (kind === 'fault' ? name : []));
  return ineffectiveFaults.filter((name) => !listed.includes(name) && !isTimedFault(name, plan));
}

export function ineffectiveOmissions(faults: readonly string[]): readonly UncheckedItem[] {
  if (faults.length === 0) return [];
  return [unchecked({ level: 'warning', name: `fuzzing with ${list(faults)}`, why: neverTookEffect })];
}
