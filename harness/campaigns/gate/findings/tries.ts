// How many tries a saved finding needs, from how often it reproduced. Pure.

import { plural } from '../../../../checkers/plural.ts';

export interface Reproduction {
  readonly failures: number;
  readonly runs: number;
}

const maxPassChance = 0.01;
/** Changes to the store can make a bug rarer, so even one that always reproduces gets several tries. */
const minTries = 5;
export const maxTries = 1000;

/**
 * The probability that the unfixed bug passes all tries. The rate is only an estimate, so this averages over the rates that
 * the measurement allows (a beta distribution with a uniform prior).
 */
export function passChance({ failures, runs }: Reproduction, tries: number): number {
  let chance = 1;
  for (let i = 0; i < tries; i++) chance *= (runs - failures + 1 + i) / (runs + 2 + i);
  return chance;
}

export function triesFor(reproduction: Reproduction): number {
  let tries = minTries;
  while (tries < maxTries && passChance(reproduction, tries) >= maxPassChance) tries++;
  return tries;
}

/** `the unfixed bug would pass 12 runs 0.9% of the time`, rounded up. */
export function passChanceText(reproduction: Reproduction, tries: number): string {
  const percent = 100 * passChance(reproduction, tries);
  const rounded =
    percent < 0.1 ? 'less than 0.1' : percent < 1 ? Math.ceil(percent * 100) / 100 : Math.ceil(percent);
  return `the unfixed bug would pass ${plural(tries, 'run')} ${rounded}% of the time`;
}
