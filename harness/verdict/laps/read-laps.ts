// Reads the warm-up and the closing laps from a run's history, as they are counted.

import { clientNodes } from '../../core/roles.ts';
import type { JudgedPlan } from '../../facts/recorded-facts.ts';
import {
  type CountedCall,
  hasAnswers,
  pooled,
  serviceKey,
  type Tally,
  tallyOf,
  tallyOfLap,
} from '../../facts/tally.ts';
import type { Lap, Timeline } from '../timeline.ts';
import { findAbsentKeyErrors } from './absent-key-errors.ts';
import { errorKind, isAnswer, isTimeout } from './call-errors.ts';
import { callsBetween, type Ended, kindOfCall } from './ended-calls.ts';
import { type LapSeries, warmUpOf } from './lap-series.ts';

export type ReadCall = CountedCall & { readonly op: Ended };

/** An exit disturbs a system as a fault does, so errors after one are not usual. */
export function baselineOf(timeline: Timeline, plan: JudgedPlan): readonly Ended[] {
  const calls = callsBetween(timeline.history, plan, 0, timeline.baselineEnd);
  return calls.filter((op) => isAnswer(op) || op.time < timeline.firstExitAt);
}

/** The calls up to the end of the lap, since the last heal or the quiet time. */
export function healedCalls(lap: Lap, plan: JudgedPlan, timeline: Timeline): readonly Ended[] {
  const from = lap.isLate ? timeline.indexOf('recheck') : timeline.healIndex;
  return callsBetween(timeline.history, plan, from, lap.to);
}

/** Errors that never repeat, because their messages have names or tokens, are one kind. */
export function countedCallsOf(
  ops: readonly Ended[],
  plan: JudgedPlan,
  timeline: Timeline,
): readonly ReadCall[] {
  const calls = readCalls(ops, plan, timeline);
  const byError = Map.groupBy(calls, ({ error }) => error);
  return calls.map((each) =>
    each.error !== undefined && byError.get(each.error)?.length === 1
      ? { ...each, error: 'various errors' }
      : each,
  );
}

export function readCalls(ops: readonly Ended[], plan: JudgedPlan, timeline: Timeline): readonly ReadCall[] {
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
      isInLap: op.isInLap,
    }));
}

/** The laps up to this one, for each role. `calls` are the warm-up's and the healed ones. */
export function seriesUpTo(
  lap: Lap,
  calls: readonly ReadCall[],
  plan: JudgedPlan,
  timeline: Timeline,
): readonly LapSeries[] {
  const starts = timeline.lapStarts(lap);
  const { baselineEnd } = timeline;
  return (plan.roles?.map((role) => role.clientNodes) ?? [clientNodes(plan)]).map((nodes) => {
    const own = calls.filter(({ node }) => nodes.includes(node));
    const healed = own.filter(({ node, op }) => op.index >= baselineEnd && !lap.gone.includes(node));
    const byLap = Map.groupBy(healed, ({ op }) => starts.findLastIndex((start) => start <= op.index));
    const lastBefore = new Map(byLap.get(-1)?.map((each) => [serviceKey(each), each]));
    return {
      ...warmUpOf(own.filter(({ op }) => op.index < baselineEnd)),
      lead: tallyOf([...lastBefore.values()]),
      laps: starts.map((_, i) => tallyOfLap(byLap.get(i) ?? [])),
      sampledLaps: lap.sampledLaps ?? 0,
    };
  });
}

/** The pooled laps after the recovery timeout, without the services that answered neither then nor in the warm-up. */
export function sampleOf({ laps, sampledLaps, usual }: LapSeries): Tally {
  const served = new Set(usual.map(serviceKey));
  const sample = pooled(laps.slice(laps.length - sampledLaps));
  return sample.filter((each) => hasAnswers(each) || served.has(serviceKey(each)));
}

/** A control run's sample. One that is short and has no errors shows little, so the earlier laps then count too. */
export function controlSampleOf(series: LapSeries, samplesErrors: boolean): Tally {
  const sample = sampleOf(series);
  const hasErrors = sample.some(({ errors }) => Object.keys(errors).length > 0);
  return samplesErrors || hasErrors ? sample : sampleOf({ ...series, sampledLaps: series.laps.length });
}
