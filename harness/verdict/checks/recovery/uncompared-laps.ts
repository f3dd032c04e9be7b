// Lists the errors of a closing lap that was not compared with the warm-up, because a node had crashed or kept exiting.

import { plural } from '../../../../checkers/plural.ts';
import { type UncheckedItem, unchecked } from '../../../../checkers/unchecked-item.ts';
import { errorKind, errorOf, isAnswer, isReply } from '../../record/call-errors.ts';
import { callsBetween, type Ended } from '../../record/ended-calls.ts';
import type { JudgedRun } from '../../record/judged-run.ts';

const name = 'the rate of errors after the faults';
const maxQuotedErrors = 5;

export function uncomparedLaps({ plan, timeline }: JudgedRun): readonly UncheckedItem[] {
  const lap = timeline.calls.findLast(
    ({ outcome }) => outcome.evidence.keepsCrashing === true || outcome.evidence.afterCrash === true,
  );
  if (lap === undefined) return [];
  const calls = callsBetween(timeline.history, plan, lap.index, lap.completion);
  const failed = calls.filter((op) => !isAnswer(op));
  const hasCrashed = lap.outcome.evidence.afterCrash === true;
  // Such a crash is the run's violation, and a node that cannot be reached adds nothing to it.
  const isNews = hasCrashed ? failed.some(isReply) : failed.length > 0;
  if (!isNews) return [];
  const cause = hasCrashed ? 'a node crashed' : 'a node kept exiting';
  const why = `${cause}; ${failed.length} of ${plural(calls.length, 'call')} in the closing lap failed with: ${quoteErrors(failed)}`;
  return [unchecked({ level: 'detail', name, why })];
}

/** The most frequent error comes first. */
function quoteErrors(failed: readonly Ended[]): string {
  const kinds = [...Map.groupBy(failed, errorKind).values()].sort((a, b) => b.length - a.length);
  const quoted = kinds.slice(0, maxQuotedErrors).flatMap(([example]) => (example ? [errorOf(example)] : []));
  const others = kinds.length - quoted.length;
  return [...quoted, ...(others > 0 ? [plural(others, 'other error')] : [])].join('; ');
}
