// A gap in a test: something that a run, a campaign or a gate did not check. It never changes the verdict. Pure.

import type { Goal } from './checklist.ts';
import type { RemarkLevel } from './remark.ts';

export const gapKinds = ['fault', 'workload', 'setting', 'rule', 'simulation', 'other'] as const;

export interface UncheckedItem {
  readonly status: 'unchecked';
  readonly level: RemarkLevel;
  readonly kind: (typeof gapKinds)[number];
  /** For `simulation`: what ran in real time instead, such as `fuzzing`. For `other`: a phrase, such as `failover`. */
  readonly name: string;
  readonly why: string;
  /** The gap is closed if any run of the same system has an item for this goal. */
  readonly closedBy?: Goal;
  /** Another machine would have tested it. */
  readonly isOfMachine?: true;
  /** The number of nodes in a gate's headline suggests that it was tested, so the headline names it. */
  readonly isInHeadline?: true;
  /** It says nothing about other runs, so no campaign or gate lists it. */
  readonly isOfOneRun?: true;
}

type Gap = Omit<UncheckedItem, 'status' | 'kind'> & Partial<Pick<UncheckedItem, 'kind'>>;

export function unchecked(gap: Gap): UncheckedItem {
  return { status: 'unchecked', kind: 'other', ...gap };
}
