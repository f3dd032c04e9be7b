// How many tries a saved finding needs, from how often it reproduced. Pure.

import { plural } from '../../../../checkers/plural.ts';

export interface Reproduction {
  readonly failures: number;
  readonly runs: number;
}

export const maxPassChance = 0.01;
/** Changes to the store can make a bug rarer, so even one that always reproduces gets several tries. */
const minTries = 5;
export const maxTries = 1000;

/** How often the true failure rate may be below its bound. */
const significance = 0.05;
const bisections = 40;

/** An upper bound on the probability that the unfixed bug passes all tries, with 95% confidence. */
export function passChance(reproduction: Reproduction, tries: number): number {
  return (1 - minFailureRate(reproduction)) ** tries;
}

/** The Clopper-Pearson bound: at any lower rate, so many failures would be unlikely. */
function minFailureRate({ failures, runs }: Reproduction): number {
  let [low, high] = [0, failures / Math.max(1, runs)];
  for (let step = 0; step < bisections; step++) {
    const rate = (low + high) / 2;
    if (chanceOfAtLeast(failures, runs, rate) < significance) low = rate;
    else high = rate;
  }
  return low;
}

/** The upper tail of the binomial distribution. Terms are logarithms, because they underflow for many runs. */
function chanceOfAtLeast(failures: number, runs: number, rate: number): number {
  let logTerm = runs * Math.log1p(-rate);
  let fewer = 0;
  for (let count = 0; count < failures; count++) {
    fewer += Math.exp(logTerm);
    logTerm += Math.log(((runs - count) / (count + 1)) * (rate / (1 - rate)));
  }
  return 1 - fewer;
}

export function triesFor(reproduction: Reproduction): number {
  const needed = Math.log(maxPassChance) / Math.log1p(-minFailureRate(reproduction));
  return Math.max(minTries, Math.min(maxTries, Math.ceil(Math.abs(needed))));
}

/** `the unfixed bug would pass 12 runs at most 0.9% of the time`, rounded up to one digit. */
export function passChanceText(reproduction: Reproduction, tries: number): string {
  const percent = Math.max(0.1, 100 * passChance(reproduction, tries));
  const unit = 10 ** Math.floor(Math.log10(percent));
  const rounded = Number((Math.ceil(percent / unit) * unit).toPrecision(1));
  if (rounded === 100) return `the unfixed bug could well pass ${plural(tries, 'run')}`;
  return `the unfixed bug would pass ${plural(tries, 'run')} at most ${rounded}% of the time`;
}
