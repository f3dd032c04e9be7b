// A threshold counts only the test's own calls.

import { addedMarkOf, timedOutEarly } from '../../../checkers/history/added-calls.ts';
import type { History } from '../../../checkers/history/history.ts';
import { isAnswer } from './call-errors.ts';

export function countedCalls(history: History, invocations: readonly number[]): readonly number[] {
  const refused = refusedAfterDeletes(history);
  return invocations.filter(
    (index) =>
      addedMarkOf(history, index) === undefined && !timedOutEarly(history, index) && !refused.has(index),
  );
}

/** The `cas` calls that were refused while an added delete may have been the last change of their key. */
function refusedAfterDeletes(history: History): ReadonlySet<number> {
  const refused = new Set<number>();
  /** By key, where its last added delete ended, and where a later write was acknowledged. */
  const gaps = new Map<string | undefined, { readonly deletedAt: number; writtenAt: number }>();
  for (let index = 0; index < history.length; index++) {
    const [f, key, partner] = [history.f(index), history.key(index), history.partner(index)];
    if (history.type(index) === 'invoke') {
      if (f === 'delete' && addedMarkOf(history, index) !== undefined)
        gaps.set(key, { deletedAt: Math.max(index, partner), writtenAt: Infinity });
      continue;
    }
    const gap = gaps.get(key);
    if (gap === undefined) continue;
    if (f === 'write' && history.type(index) === 'ok' && partner > gap.deletedAt)
      gap.writtenAt = Math.min(gap.writtenAt, index);
    const isRefused = f === 'cas' && history.type(index) === 'fail' && isAnswer(history.op(index));
    if (isRefused && partner < gap.writtenAt) refused.add(partner);
  }
  return refused;
}
