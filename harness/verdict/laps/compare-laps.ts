// Compares a run's closing laps with its warm-up. Some write must succeed, no service may fall silent, and no error may become far more
// frequent.

import { actions } from '../../../checkers/actions/steps.ts';
import { adds } from '../../facts/additions.ts';
import type { JudgedPlan } from '../../facts/recorded-facts.ts';
import { hasAnswers } from '../../facts/tally.ts';
import type { Lap, Timeline } from '../timeline.ts';
import { isAnswer } from './call-errors.ts';
import { type Ended, serviceOf, writesAmong } from './ended-calls.ts';
import { type LapSeries, withUsualCalls } from './lap-series.ts';
import { isDeclined, type Loss, lossesOf } from './lost-services.ts';
import { baselineOf, countedCallsOf, healedCalls, sampleOf, seriesUpTo } from './read-laps.ts';
import { type Slowdown, slowdownsOf } from './slowdowns.ts';
import { doubtsOf, type Weighing, weighLaps } from './weigh-laps.ts';

/** A kind of call that has not come in this many times its usual interval is one that the workload no longer makes. */
const maxIntervals = 8;

export interface Shortfall {
  readonly series: readonly LapSeries[];
  readonly weighing: Weighing;
  /** What stands against single nodes if this lap is the last. */
  readonly lost: readonly Loss[];
  /** A node has not yet got a kind of call that it served before. */
  readonly isIncomplete: boolean;
  readonly slowdowns: readonly Slowdown[];
  /** Those that all laps together have too. A single lap may be slow by chance. */
  readonly lastingSlowdowns: readonly Slowdown[];
}

/** The last write, if none in the lap succeeded. A lap without a write is judged by the last one before it. */
export function stalledWrite(lap: Lap, plan: JudgedPlan, timeline: Timeline): Ended | undefined {
  if (lap.isLate || timeline.lastWriteAt(lap.from) === -Infinity) return undefined;
  const writes = writesAmong(healedCalls(lap, plan, timeline), plan);
  const last = writes.at(-1);
  const hasSuccess = writes.some((op) => op.type === 'ok' && (op === last || op.index >= lap.from));
  return last === undefined || hasSuccess || isDeclined(last, plan) ? undefined : last;
}

/** Pools the lap with those before it. */
export function shortfallOf(lap: Lap, plan: JudgedPlan, timeline: Timeline): Shortfall {
  const before = baselineOf(timeline, plan);
  const healed = healedCalls(lap, plan, timeline);
  const calls = countedCallsOf([...before, ...healed], plan, timeline);
  // A sample from before the quiet time gets its own verdict, so later laps need only do as well as it did.
  const earlier = lap.isLate ? timeline.lastLaps.find(({ isLate }) => !isLate) : undefined;
  const samples = earlier === undefined ? [] : shortfallOf(earlier, plan, timeline).series.map(sampleOf);
  const series = seriesUpTo(lap, calls, plan, timeline).map((each, role) =>
    withUsualCalls(each, (samples[role] ?? []).filter(hasAnswers)),
  );
  const samplesErrors = adds(plan, 'error-sample');
  const doubts = series.map((each) => doubtsOf(each, lap.background));
  const weighing = weighLaps(doubts, {
    sampledLaps: lap.sampledLaps ?? 0,
    samplesErrors,
    isDisturbed: timeline.hasFaults || timeline.firstServerExitAt < Infinity,
    keepsCrashing: lap.keepsCrashing,
  });
  const isCompared = ({ node, f }: Ended): boolean =>
    !lap.gone.includes(node) && plan.lapCalls?.includes(f) === true;
  // A property may read all the data, which grows.
  const properties = plan.checker?.checker === actions ? plan.reads : [];
  const timed = healed.filter((op) => isCompared(op) && !properties?.includes(op.f));
  const slowdownsFrom = (from: number): readonly Slowdown[] =>
    slowdownsOf(
      before,
      timed.filter(({ index }) => index >= from),
    );
  const slowdowns = slowdownsFrom(lap.from);
  const inAllLaps = slowdowns.length === 0 ? [] : slowdownsFrom(timeline.lapStarts(lap)[0] ?? lap.from);
  const sampleStart = timeline.lapStarts(lap).at(-(lap.sampledLaps ?? 0)) ?? 0;
  return {
    series,
    weighing,
    lost: lossesOf(weighing, calls, { ...lap, from: sampleStart }, plan),
    isIncomplete: awaitsCalls(before, healed, isCompared),
    slowdowns,
    lastingSlowdowns: slowdowns.filter(({ f }) => inAllLaps.some((each) => each.f === f)),
  };
}

/** Whether a node may yet get a kind of call that it served before, and has not got since the heal. */
function awaitsCalls(
  before: readonly Ended[],
  healed: readonly Ended[],
  isCompared: (op: Ended) => boolean,
): boolean {
  const made = new Set(healed.map(serviceOf));
  const served = before.filter((op) => isCompared(op) && isAnswer(op));
  for (const [service, own] of Map.groupBy(served, serviceOf)) {
    const usualInterval = before.length / own.length;
    if (!made.has(service) && healed.length < maxIntervals * usualInterval) return true;
  }
  return false;
}
