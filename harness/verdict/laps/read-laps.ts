// Reads the warm-up and the closing laps from a run's history, as they are counted.

import { clientNodes } from '../../core/roles.ts';
import type { JudgedPlan } from '../../facts/recorded-facts.ts';
import { findAbsentKeyErrors } from '../record/absent-key-errors.ts';
import { errorKind, isAnswer, isRefusal, isTimeout } from '../record/call-errors.ts';
import { callsBetween, type Ended } from '../record/ended-calls.ts';
import type { JudgedRun } from '../record/judged-run.ts';
import type { Lap, Timeline } from '../record/timeline.ts';

export type CountedCall = Ended & { readonly ending: 'answer' | 'refusal' | 'error' };

export const isAnswered = ({ ending }: CountedCall): boolean => ending === 'answer';

/** An exit disturbs a system as a fault does, so errors after one are left out. */
export function baselineOf(timeline: Timeline, plan: JudgedPlan): readonly Ended[] {
  const calls = callsBetween(timeline.history, plan, 0, timeline.baselineEnd);
  return calls.filter((op) => isAnswer(op) || op.time < timeline.firstExitAt);
}

/** The calls up to the end of the lap, since the last heal or the quiet time. */
export function healedCalls(lap: Lap, plan: JudgedPlan, timeline: Timeline): readonly Ended[] {
  const from = lap.isLate ? timeline.indexOf('recheck') : timeline.healIndex;
  return callsBetween(timeline.history, plan, from, lap.to);
}

export function countCalls(ops: readonly Ended[], { plan, timeline }: JudgedRun): readonly CountedCall[] {
  const served = clientNodes(plan);
  const absences = findAbsentKeyErrors(timeline.history, plan);
  const isOfAbsence = (op: Ended): boolean =>
    absences.some(({ f, kind }) => f === op.f && kind === errorKind(op));
  return ops
    .filter(({ f }) => plan.lapCalls?.includes(f))
    .map((op) => ({
      ...op,
      // The node that passed a call on is not to blame for the silence of the next.
      node: isTimeout(op) && served.includes(op.triedLast) ? op.triedLast : op.node,
      ending: isAnswer(op) || isOfAbsence(op) ? 'answer' : isRefusal(op, plan) ? 'refusal' : 'error',
    }));
}
