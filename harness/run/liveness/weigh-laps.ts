// Decides after each closing lap whether the laps so far settle the comparison. Pure.
//
// Until the recovery timeout, they can only acquit. If they have not, the laps after it are a fresh sample, which grows until it is
// large enough. A warm-up has few calls, so that sample's errors are then compared, once, with as many laps of a control run.

import { chanceOfAtMost, hasRisen } from './compare-shares.ts';
import type { LapSeries } from './lap-series.ts';
import { answerFor, type Rise, risesOf, steadyShare } from './rises.ts';
import { type Silence, silencesOf } from './silences.ts';
import { shareOf } from './tally.ts';

/** With this many errors, a share is known to about a tenth of its size. */
const enoughErrors = 100;
const maxSampledCalls = 2_000;
const maxRealSampleMs = 60_000;
/** This many laps give a rough share. */
const minPooledLaps = 6;
/** An open answer is pursued if the odds of the error are over this many times the warm-up's. */
const pursuedOddsRatio = 1.5;
/** A rise is likely if, at the laps' rate, a warm-up has so few errors less often than this. */
const maxChanceOfWarmUp = 0.025;

export interface Circumstances {
  readonly hasVirtualTime: boolean;
  /** The test has the addition `error-sample`. */
  readonly samplesErrors: boolean;
  /** A fault or an exit came before the laps. Otherwise a control run would only be the same run again. */
  readonly isDisturbed: boolean;
  /** Each exit causes errors, so shares cannot be compared. */
  readonly keepsCrashing: boolean;
}

export interface Weighing {
  /** The system does as well as before. */
  readonly hasPassed: boolean;
  /** More laps would add little. */
  readonly isSettled: boolean;
  /** The last lap had none of the errors in question. */
  readonly wasClean: boolean;
  /** What stands against the system if the laps end here. `isProven`: the warm-up is enough to show the rise. */
  readonly silences: readonly Silence[];
  readonly rises: readonly (Rise & { readonly isProven: boolean })[];
}

export function weighLaps(roles: readonly LapSeries[], circumstances: Circumstances): Weighing {
  const silences = roles.map(silencesOf);
  const silent = silences.flatMap(({ all }) => all);
  const proven = silences.flatMap((each) => each.proven);
  const rises = circumstances.keepsCrashing ? [] : roles.flatMap((each) => pursuedRises(each, circumstances));
  const standing = rises.filter(({ isLasting, isProven }) => isLasting || isProven);
  // Without the addition, a test was sized for the six laps that released versions could make after the timeout.
  const isAtLimit =
    !circumstances.samplesErrors && roles.some(({ sampledLaps }) => sampledLaps >= minPooledLaps);
  const isMeasured = ({ error }: Rise): boolean =>
    standing.some((each) => each.error === error && (isAtLimit || each.share.errors >= enoughErrors));
  const hasEnough = rises.every(isMeasured) && silent.every(({ errors }) => errors >= enoughErrors);
  return {
    hasPassed: silent.length === 0 && rises.length === 0,
    isSettled: proven.length > 0 || hasEnough,
    wasClean: silent.length === 0 && !rises.some(({ isInLastLap }) => isInLastLap),
    silences: proven.length > 0 ? proven : silences.flatMap(({ lasting }) => lasting),
    rises: proven.length > 0 ? standing.filter(({ isProven }) => isProven) : standing,
  };
}

function pursuedRises(series: LapSeries, circumstances: Circumstances): Weighing['rises'] {
  return risesOf(series)
    .map((rise) => ({ ...rise, isProven: answerFor(rise, series.usual) === 'worse' }))
    .filter(
      (rise) => rise.isProven || (circumstances.isDisturbed && isWorthMoreLaps(rise, series, circumstances)),
    );
}

/** For an open answer. A test without the addition was not sized for more laps, so it gets them only for a new error or a likely rise. */
function isWorthMoreLaps(
  rise: Rise,
  series: LapSeries,
  { hasVirtualTime, samplesErrors }: Circumstances,
): boolean {
  const { share, error } = rise;
  const steady = steadyShare(rise, series.usual);
  if (samplesErrors && (series.sampledLaps || series.laps.length) < minPooledLaps) return true;
  if (!hasRisen(share, steady, pursuedOddsRatio)) return false;
  if (samplesErrors && (hasVirtualTime || hasRisen(share, rise.usual, pursuedOddsRatio))) return true;
  const isNew = shareOf(series.usual, error).errors === 0;
  return isNew || chanceOfAtMost(steady, share.errors / share.calls) < maxChanceOfWarmUp;
}

export interface Sample {
  /** The laps that began after the recovery timeout, and the time since then. */
  readonly laps: number;
  readonly ms: number;
  readonly callsPerLap: number;
}

export function needsAnotherLap(weighing: Weighing, sample: Sample, hasVirtualTime: boolean): boolean {
  if (weighing.hasPassed) return false;
  const { laps, ms, callsPerLap } = sample;
  const isFull = laps >= minPooledLaps && laps * callsPerLap >= maxSampledCalls;
  const isOverdue = !hasVirtualTime && ms >= maxRealSampleMs;
  return laps === 0 || !(weighing.isSettled || isFull || isOverdue);
}

/** The number of laps that a control run makes for a sample of this many. */
export function controlLapsFor(sampledLaps: number): number {
  return Math.max(minPooledLaps, sampledLaps);
}
