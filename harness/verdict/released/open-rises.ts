// Version 0.8.0 also sampled a usual error whose share might have risen, and let a control run decide. Its runs and findings keep
// their verdicts.

import { shareOf, steadyShareOf } from '../../facts/tally.ts';
import { chanceOfAtMost, hasRisen } from '../laps/compare-shares.ts';
import { type LapSeries, minPooledLaps } from '../laps/lap-series.ts';
import { counterparts, type Rise, risesOf } from '../laps/rises.ts';
import { silencesOf } from '../laps/silences.ts';
import type { Doubts } from '../laps/weigh-laps.ts';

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
