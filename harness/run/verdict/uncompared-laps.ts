// Lists the errors of a closing lap that could not be compared with the warm-up, because a node kept exiting.

import type { ExcusedEvent } from '../../../checkers/excused-event.ts';
import { plural } from '../../../checkers/plural.ts';
import { groupBy } from '../../core/group-by.ts';
import { errorKind, errorOf, isAnswer } from '../liveness/call-errors.ts';
import { callsBetween } from '../liveness/ended-calls.ts';
import type { JudgedRun } from './excuse.ts';
import { excusedEvent } from './judgement.ts';
import { recurringExits } from './listed-excuses.ts';

const signature = 'the rate of errors after the faults';

export function uncomparedLaps({ plan, timeline }: JudgedRun): readonly ExcusedEvent[] {
  const lap = timeline.calls.findLast(({ outcome }) => outcome.evidence.keepsCrashing === true);
  if (lap === undefined) return [];
  const calls = callsBetween(timeline.history, plan, lap.index, lap.completion);
  const failed = calls.filter((op) => !isAnswer(op));
  const [[example] = []] = [...groupBy(failed, errorKind).values()].sort((a, b) => b.length - a.length);
  if (example === undefined) return [];
  const reason = `a node kept exiting; ${failed.length} of ${plural(calls.length, 'call')} in the closing lap failed, most often with: ${errorOf(example)}`;
  return excusedEvent(signature, `${signature} was not checked`, { ...recurringExits, reason });
}
