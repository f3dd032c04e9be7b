// Reads the warm-up and the closing laps from a run's history, as they are counted.

import { clientNodes } from '../../core/roles.ts';
import type { JudgedPlan } from '../../facts/recorded-facts.ts';
import type { CountedCall } from '../../facts/tally.ts';
import { findAbsentKeyErrors } from '../record/absent-key-errors.ts';
import { errorKind, isAnswer, isOutage, isTimeout } from '../record/call-errors.ts';
import { callsBetween, type Ended, kindOfCall } from '../record/ended-calls.ts';
import type { Lap, Timeline } from '../record/timeline.ts';

export type ReadCall = CountedCall & { readonly op: Ended };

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

/** Unknown errors that never repeat, because their messages have names or tokens, are one kind. */
export function countedCallsOf(
  ops: readonly Ended[],
  plan: JudgedPlan,
  timeline: Timeline,
  knownErrors: readonly string[] = [],
): readonly ReadCall[] {
  const calls = readCalls(ops, plan, timeline);
  const byError = Map.groupBy(calls, ({ error }) => error);
  const isUnique = ({ error }: ReadCall): boolean =>
    error !== undefined && byError.get(error)?.length === 1 && !knownErrors.includes(error);
  return calls.map((each) => (isUnique(each) ? { ...each, error: 'various errors' } : each));
}

function readCalls(ops: readonly Ended[], plan: JudgedPlan, timeline: Timeline): readonly ReadCall[] {
  const served = clientNodes(plan);
  const absences = findAbsentKeyErrors(timeline.history, plan);
  const isOfAbsence = (op: Ended): boolean =>
    absences.some(({ f, kind }) => f === op.f && kind === errorKind(op));
  return ops
    .filter(({ f }) => plan.lapCalls?.includes(f))
    .map((op) => ({
      op,
      // The node that passed a call on is not to blame for the silence of the next.
      node: isTimeout(op) && served.includes(op.triedLast) ? op.triedLast : op.node,
      call: kindOfCall(op),
      client: Number(op.process) % (plan.concurrency ?? 1),
      error: isAnswer(op) || isOfAbsence(op) ? undefined : errorKind(op),
      isOutage: !isAnswer(op) && isOutage(op),
      isInLap: op.isInLap,
    }));
}
