// Shrinks a violation to a few register transactions that still violate the level.

import type { ShouldStop } from '../work-limit.ts';

/** The cost of making a table of a few rows. */
const stepsPerAttempt = 2_000;
const stepsPerRow = 30;

/** Removes ever smaller groups of rows as long as the rest is broken. Returns the rest in increasing order. */
export function shrinkViolation(
  rows: readonly number[],
  isBroken: (rows: readonly number[]) => boolean,
  shouldStop: ShouldStop,
): readonly number[] {
  let remaining = [...new Set(rows)].sort((a, b) => a - b);
  for (let size = Math.ceil(remaining.length / 2); size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
    for (let at = 0; at < remaining.length;) {
      if (shouldStop(stepsPerAttempt + stepsPerRow * remaining.length)) return remaining;
      const rest = remaining.toSpliced(at, size);
      if (rest.length > 0 && isBroken(rest)) remaining = rest;
      else at += size;
    }
  }
  return remaining;
}
