// Decides after each closing lap whether the laps so far settle the comparison. Pure.
//
// Until the recovery timeout, they can only acquit. If they have not, the laps after it are a fresh sample, which grows until it is
// large enough. A warm-up has few calls, so that sample's errors are then compared, once, with as many laps of a control run.

import type { Tally } from '../../facts/tally.ts';
import { type LapSeries, minPooledLaps, withUsualCalls } from './lap-series.ts';
import { type Rise, risesOf } from './rises.ts';
import { type Silence, type Silences, silencesOf } from './silences.ts';
import { usualErrorsOf } from './usual-errors.ts';

/** With this many errors, a share is known to about a tenth of its size. */
const enoughErrors = 100;
const maxSampledCalls = 2_000;
const maxRealSampleMs = 60_000;

/** What the laps of one role leave in doubt. */
export interface Doubts {
  readonly silences: Silences;
  readonly rises: readonly Rise[];
}

/** `background` are the laps of runs without faults. Their load may have been lighter, so the run's own warm-up can still acquit by itself. */
export function doubtsOf(series: LapSeries, background?: Tally): Doubts {
  const baselines = background === undefined ? [series] : [series, withUsualCalls(series, background)];
  const usualErrors = baselines.flatMap(usualErrorsOf);
  return {
    silences: silencesOf(series, usualErrors),
    rises: risesOf(series).filter(({ error }) => !usualErrors.includes(error)),
  };
}

export interface Circumstances {
  readonly sampledLaps: number;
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
  /** Every service answered in the last lap, but it had errors that may be chance. Only a large sample can tell. */
  readonly isInDoubt: boolean;
  /** What stands against the system if the laps end here. */
  readonly silences: readonly Silence[];
  readonly rises: readonly Rise[];
}

export function weighLaps(roles: readonly Doubts[], circumstances: Circumstances): Weighing {
  const { sampledLaps, samplesErrors, isDisturbed, keepsCrashing } = circumstances;
  const silences = roles.map((each) => each.silences);
  const silent = silences.flatMap(({ all }) => all);
  const proven = silences.flatMap((each) => each.proven);
  const compared = keepsCrashing ? [] : roles.flatMap((each) => each.rises);
  // An error that has not come again since the timeout is waited for only with the addition.
  const rises = compared.filter(
    ({ isProven, share }) => isProven || (isDisturbed && (samplesErrors || share.errors > 0)),
  );
  const standing = rises.filter(({ isLasting, isProven }) => isLasting || isProven);
  // Turning the addition off also limits the sample to the fewest laps that can be pooled.
  const isAtLimit = !samplesErrors && sampledLaps >= minPooledLaps;
  const isMeasured = ({ error }: Rise): boolean =>
    standing.some((each) => each.error === error && (isAtLimit || each.share.errors >= enoughErrors));
  const hasEnough = rises.every(isMeasured) && silent.every(({ errors }) => errors >= enoughErrors);
  const recent = rises.filter(({ isInLastLap }) => isInLastLap);
  return {
    hasPassed: silent.length === 0 && rises.length === 0,
    isSettled: proven.length > 0 || hasEnough,
    wasClean: silent.length === 0 && recent.length === 0,
    isInDoubt: silent.length === 0 && recent.length > 0 && !rises.some(({ isProven }) => isProven),
    silences: proven.length > 0 ? proven : silences.flatMap(({ lasting }) => lasting),
    rises: proven.length > 0 ? standing.filter(({ isProven }) => isProven) : standing,
  };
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
