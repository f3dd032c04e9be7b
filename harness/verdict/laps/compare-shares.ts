// Compares two shares of failed calls by Fisher's exact test, once for a rise and once against it. Pure.

import type { Share } from '../../facts/tally.ts';

/** `open`: there are too few calls to tell. */
export type Answer = 'worse' | 'same' | 'open';

/** The chance of `worse` for equal error rates, over all comparisons that are made together. */
const falseAlarmRate = 5e-5;
/** The chance of `same` although the odds of an error have grown by `soughtOddsRatio`. */
const missRate = 0.01;
const soughtOddsRatio = 4;
/** With enough calls, the test would find the change that a new leader or a busier machine makes. A rise has at least this size. */
const minOddsRatio = 3;

/** `comparisons` is the number of chances that the caller gives a false alarm. */
export function compareShares(now: Share, usual: Share, comparisons: number): Answer {
  if (hasClearlyRisen(now, usual, falseAlarmRate / comparisons)) return 'worse';
  return tails(now, usual, soughtOddsRatio).lower < missRate ? 'same' : 'open';
}

/** `maxChance` is the chance of true for equal error rates. */
export function hasClearlyRisen(now: Share, usual: Share, maxChance: number): boolean {
  return hasRisen(now, usual) && tails(now, usual, 1).upper < maxChance;
}

/** `maxChance` is the chance of true if half of the calls fail. */
export function isClearlyMost({ errors, calls }: Share, maxChance: number): boolean {
  return chanceOfAtMost({ errors: calls - errors, calls }, 1 / 2) < maxChance;
}

/** Whether the observed odds of an error have grown by more than this factor, by chance or not. */
export function hasRisen(now: Share, usual: Share, oddsRatio: number = minOddsRatio): boolean {
  return now.errors * (usual.calls - usual.errors) > oddsRatio * usual.errors * (now.calls - now.errors);
}

/** The chance that `calls` calls have at most `errors` errors, if each fails at this rate. */
function chanceOfAtMost({ errors, calls }: Share, rate: number): number {
  if (rate >= 1) return Number(errors >= calls);
  let logChance = calls * Math.log1p(-rate);
  let sum = Math.exp(logChance);
  for (let k = 0; k < errors; k++) {
    logChance += Math.log(((calls - k) * rate) / ((k + 1) * (1 - rate)));
    sum += Math.exp(logChance);
  }
  return sum;
}

/** Given all errors of both samples, the chances that at most and at least as many fall into `now`, if its odds are `oddsRatio` times as high. */
function tails(now: Share, usual: Share, oddsRatio: number): { lower: number; upper: number } {
  const errors = now.errors + usual.errors;
  const [min, max] = [Math.max(0, errors - usual.calls), Math.min(errors, now.calls)];
  const logWeights = [0];
  let [logWeight, peak] = [0, 0];
  for (let k = min; k < max; k++) {
    const step = ((now.calls - k) * (errors - k)) / ((k + 1) * (usual.calls - errors + k + 1));
    logWeight += Math.log(oddsRatio * step);
    logWeights.push(logWeight);
    peak = Math.max(peak, logWeight);
  }
  let [lower, upper, total] = [0, 0, 0];
  for (const [i, each] of logWeights.entries()) {
    const weight = Math.exp(each - peak);
    total += weight;
    if (min + i <= now.errors) lower += weight;
    if (min + i >= now.errors) upper += weight;
  }
  return { lower: lower / total, upper: upper / total };
}
