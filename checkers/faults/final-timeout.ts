// The mark that a run records when its final phase ends at `--final-timeout`, before the workload has seen what it was waiting for.

import type { History } from '../history/history.ts';
import { phases } from './fault-spans.ts';

/** The value of the nemesis call `phase`. */
export const finalTimeoutMark = 'final-timeout';

/** The index at which the final phase began, if it timed out. */
export function timedOutFinalPhase(history: History): number | undefined {
  const start = phases(history).find(({ name }) => name === 'final')?.index;
  if (start === undefined) return undefined;
  for (let index = history.length - 1; index > start; index--) {
    if (isFinalTimeout(history, index)) return start;
  }
  return undefined;
}

/** Whether the event is the invocation or the completion of the mark. */
export function isFinalTimeout(history: History, index: number): boolean {
  if (!history.isNemesis(index) || history.f(index) !== 'phase') return false;
  const invocation = history.type(index) === 'invoke' ? index : history.partner(index);
  return invocation !== -1 && history.value(invocation) === finalTimeoutMark;
}
