// What the parts of the coverage check have in common.

import type { UnknownReason } from '../checker.ts';
import type { ChecklistItem } from '../checklist.ts';
import { type Phase, phases } from '../faults/fault-spans.ts';
import type { History } from '../history/history.ts';

export type CoverageItem = ChecklistItem & {
  /** Why it was not shown. Absent if that follows from another item. */
  readonly lacks?: readonly UnknownReason[];
};

export interface Range {
  readonly from: number;
  /** Exclusive. */
  readonly to: number;
}

/** The range from the first of these phases to the last. A history without phase marks is in every phase. */
export function rangeOf(history: History, names: readonly Phase['name'][]): Range {
  const marks = phases(history);
  if (marks.length === 0) return { from: 0, to: history.length };
  const inside = marks.filter(({ name }) => names.includes(name));
  return { from: inside.at(0)?.index ?? 0, to: inside.at(-1)?.endIndex ?? 0 };
}
