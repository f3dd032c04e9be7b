// Compares two shares of failed calls by Fisher's exact test. Pure.

import type { Share } from '../../facts/tally.ts';

/** With enough calls, the test would find the change that a new leader or a busier machine makes. A rise has at least this size. */
const minOddsRatio = 3;

/** `maxChance` is the chance of true for equal error rates. */
export function hasClearlyRisen(now: Share, baseline: Share, maxChance: number): boolean {
  return hasRisen(now, baseline) && chanceOfSoMany(now, baseline) < maxChance;
}

/** Whether the observed odds of an error have grown by enough, by chance or not. */
export function hasRisen(now: Share, baseline: Share): boolean {
  return (
    now.errors * (baseline.calls - baseline.errors) >
    minOddsRatio * baseline.errors * (now.calls - now.errors)
  );
}

/** Given all errors of both samples, the chance that at least as many fall into `now`. */
function chanceOfSoMany(now: Share, baseline: Share): number {
  const errors = now.errors + baseline.errors;
  const [min, max] = [Math.max(0, errors - baseline.calls), Math.min(errors, now.calls)];
  const logWeights = [0];
  let [logWeight, peak] = [0, 0];
  for (let k = min; k < max; k++) {
    logWeight += Math.log(((now.calls - k) * (errors - k)) / ((k + 1) * (baseline.calls - errors + k + 1)));
    logWeights.push(logWeight);
    peak = Math.max(peak, logWeight);
  }
  let [tail, total] = [0, 0];
  for (const [i, each] of logWeights.entries()) {
    const weight = Math.exp(each - peak);
    total += weight;
    if (min + i >= now.errors) tail += weight;
  }
  return tail / total;
}
