// What a system still owes at the end of its warm-up. The controller extends the warm-up for it, and the check reports it.

import { adds } from '../../facts/additions.ts';
import { callsBetween } from '../record/ended-calls.ts';
import type { JudgedRun } from '../record/judged-run.ts';
import { frequentErrors, isProven, type Loss } from './losses.ts';
import { laterHalf } from './pending.ts';
import { countCalls } from './read-laps.ts';

/** How much longer than planned a warm-up may last. */
export const maxExtraWarmUpMs = 10_000;

/** Enough to show that a third of the writes fail. */
const maxJudgedCalls = 100;

/** For a run that is still in its warm-up. */
export function isWarmedUp(run: JudgedRun, required: readonly string[]): boolean {
  const calls = callsBetween(run.timeline.history, run.plan, 0, Infinity);
  const hasSucceeded = (f: string): boolean => calls.some((call) => call.f === f && call.type === 'ok');
  return required.every(hasSucceeded) && warmUpErrors(run).length === 0;
}

/** Only its last calls count, since earlier ones may have the errors of a cold start. */
export function warmUpErrors(run: JudgedRun): readonly Loss[] {
  if (!adds(run.plan, 'laps')) return [];
  const calls = callsBetween(run.timeline.history, run.plan, 0, run.timeline.indexOf('main'));
  return frequentErrors(laterHalf(countCalls(calls, run)).slice(-maxJudgedCalls), run).filter(isProven);
}
