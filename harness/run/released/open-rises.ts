// Version 0.8.0 also sampled a usual error whose share might have risen, and let a control run decide. Its runs and findings keep
// their verdicts.

import { chanceOfAtMost, hasRisen } from '../liveness/compare-shares.ts';
import { type LapSeries, minPooledLaps } from '../liveness/lap-series.ts';
import { counterparts, type Rise, risesOf } from '../liveness/rises.ts';
import { silencesOf } from '../liveness/silences.ts';
import { shareOf, steadyShareOf } from '../liveness/tally.ts';
import type { Doubts } from '../liveness/weigh-laps.ts';

/** A rise was pursued if the odds of the error were over this many times the warm-up's. */
const pursuedOddsRatio = 1.5;
/** A rise was likely if, at the laps' rate, a warm-up has so few errors less often than this. */
const maxChanceOfWarmUp = 0.025;

export function doubtsWithOpenRises(
  series: LapSeries,
  samplesErrors: boolean,
  hasVirtualTime: boolean,
): Doubts {
  const wasPursued = (rise: Rise): boolean => {
    const { share, error } = rise;
    const steady = steadyShareOf(counterparts(rise, series.usual), error);
    if (samplesErrors && series.sampledLaps < minPooledLaps) return true;
    if (!hasRisen(share, steady, pursuedOddsRatio)) return false;
    if (samplesErrors && (hasVirtualTime || hasRisen(share, rise.usual, pursuedOddsRatio))) return true;
    const isNew = shareOf(series.usual, error).errors === 0;
    return isNew || chanceOfAtMost(steady, share.errors / share.calls) < maxChanceOfWarmUp;
  };
  return {
    silences: silencesOf(series, []),
    rises: risesOf(series).filter((rise) => rise.isProven || wasPursued(rise)),
  };
}
