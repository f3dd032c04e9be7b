// Finds the errors that a system also gives without faults, and whose share has not clearly risen. More closing laps cannot sharpen the
// share that the warm-up has measured, so these errors count as answers. Pure.

import {
  hasAnswers,
  pooled,
  type Share,
  shareOf,
  steadyShareOf,
  type Tally,
  wholeAndParts,
} from '../../facts/tally.ts';
import { hasClearlyRisen, hasRisen, isClearlyMost } from './compare-shares.ts';
import { isConflictKind, isOutageKind } from './error-kinds.ts';
import { type LapSeries, minPooledLaps } from './lap-series.ts';

/** The chance that a steady share seems to have risen. After the first lap, that costs only a second one. */
const falseDoubtRates = { firstLap: 0.15, later: 0.04 };
/** Where most calls fail, a smaller rise is worth more laps. */
const minOddsRatioOfMost = 2;

export function usualErrorsOf(series: LapSeries): readonly string[] {
  const { onceUp, bursts, laps, sampledLaps } = series;
  // The first laps of a sample are too few to undo what the earlier ones have shown.
  const recent = pooled(sampledLaps < minPooledLaps ? laps : laps.slice(-sampledLaps));
  // A node that never answers may be a follower or a standby. Conflicts come only from one that serves.
  const answering = recent.filter(hasAnswers);
  const errors = new Set([onceUp, ...laps].flat().flatMap((each) => Object.keys(each.errors)));
  const maxChance = laps.length === 1 ? falseDoubtRates.firstLap : falseDoubtRates.later;
  return [...errors].filter((error) => {
    const isIn = (tally: Tally): boolean => shareOf(tally, error).errors > 0;
    if (!isConflictKind(error)) return isIn(onceUp) && !isMoreFrequent(error, answering, onceUp, maxChance);
    // Bursts cause more conflicts than other calls do. Its words alone excuse no error: a lock that was never released has them too.
    return (isIn(onceUp) || isIn(bursts)) && !isMoreFrequent(error, recent, bursts, maxChance);
  });
}

/** In all kinds of calls that get the error or in one, and on all nodes or on one. */
function isMoreFrequent(error: string, now: Tally, warmUp: Tally, maxChance: number): boolean {
  const affected = ofSameCalls(
    now,
    [...warmUp, ...now].filter(({ errors }) => errors[error]),
  );
  const groups = wholeAndParts(affected, 'call');
  return groups.some((group) => {
    const before = ofSameCalls(warmUp, group);
    const usual = isOutageKind(error) ? steadyShareOf(before, error) : shareOf(before, error);
    const parts = wholeAndParts(group, 'node');
    return parts.some((part) => {
      const share = shareOf(part, error);
      const comparisons = groups.length * (part === group ? 1 : parts.length);
      return hasClearlyRisen(share, usual, maxChance / comparisons) || hasBecomeMost(share, usual, maxChance);
    });
  });
}

/** Against a handful of calls, not even a rise to all calls is clear. They may all have failed by chance, so two answers are added. */
function hasBecomeMost(now: Share, usual: Share, maxChance: number): boolean {
  return (
    isClearlyMost(now, maxChance) && hasRisen(now, { ...usual, calls: usual.calls + 2 }, minOddsRatioOfMost)
  );
}

function ofSameCalls(tally: Tally, services: Tally): Tally {
  return tally.filter(({ call }) => services.some((each) => each.call === call));
}
