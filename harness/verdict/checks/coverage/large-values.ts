// What large values add to a run's result: whether any were checked, and their sizes in each violation.

import { type Goal, met } from '../../../../checkers/checklist.ts';
import { sizesClause, triedSizesIn } from '../../../facts/large-values/large-calls.ts';
import { searchAfter, startSearch } from '../../../facts/large-values/size-search.ts';
import type { Outcome } from '../../outcomes/outcome.ts';
import type { JudgedRun } from '../../record/judged-run.ts';
import { acceptedText, gapsIn, largeValuesName } from './large-gaps.ts';

const largeValuesGoal: Goal = { kind: 'situation', name: largeValuesName };

export function checkLargeValues({ plan, timeline, isPartial }: JudgedRun, earlier: Outcome): Outcome {
  const isInvalid = earlier.items.some(({ status }) => status === 'violated');
  // The history shows only integers, so nothing else would tell the reader of a violation about the sizes.
  const sizes = isInvalid ? sizesClause(plan, timeline.history) : undefined;
  const context = sizes === undefined ? [] : [sizes];
  const start = startSearch(plan);
  if (start === undefined) return { items: [], context };
  const tried = triedSizesIn(timeline.history, start.size.bytes);
  // Only a value that was read back intact counts as checked.
  const { verified } = tried.largest;
  const evidence = { count: verified, unit: 'checked-operations' } as const;
  const shown = verified > 0 ? [met(largeValuesGoal, acceptedText(tried.largest), evidence)] : [];
  const gaps = isPartial ? [] : gapsIn(tried, [...timeline.history].reduce(searchAfter, start));
  return { items: [...shown, ...gaps], context };
}
