// What of its opening a campaign had no time for. Pure.

import * as v from 'valibot';
import { list } from '../../../checkers/linearizability/explain/describe-operation.ts';
import { type UncheckedItem, unchecked } from '../../../checkers/unchecked-item.ts';
import type { PlannedTrial } from './fuzz-target.ts';

export const missedOpeningShape = v.object({
  /** The names of the parts that did not run. */
  parts: v.array(v.string()),
  /** An estimate of the campaign's length that covers them, on the same machine. */
  neededMs: v.number(),
});

export type MissedOpening = Readonly<v.InferOutput<typeof missedOpeningShape>>;

type Trial = Pick<PlannedTrial, 'opening' | 'lengthMs'>;

/** Trials differ in how much CPU time a simulated second takes. */
const margin = 1.25;

/** `elapsedMs` is what the `started` trials took. `left` are the next ones in their order. Undefined if the opening is not among them. */
export function missedOpening(
  started: readonly Trial[],
  left: readonly Trial[],
  elapsedMs: number,
): MissedOpening | undefined {
  const needed = left.slice(0, left.findLastIndex(({ opening }) => opening !== undefined) + 1);
  if (needed.length === 0) return undefined;
  const lengthOf = (trials: readonly Trial[]): number =>
    trials.reduce((sum, { lengthMs = 0 }) => sum + lengthMs, 0);
  // Without a trial to go by, assume that they run in real time.
  const pace = lengthOf(started) === 0 ? 1 : elapsedMs / lengthOf(started);
  const ms = margin * (elapsedMs + pace * lengthOf(needed));
  const stepMs = ms > 60_000 ? 60_000 : 10_000;
  return { parts: needed.flatMap(({ opening = [] }) => opening), neededMs: Math.ceil(ms / stepMs) * stepMs };
}

/** Of all shards together. Each needs the time of the slowest. */
export function mergeMissedOpenings(missed: readonly MissedOpening[]): MissedOpening | undefined {
  if (missed.length === 0) return undefined;
  return {
    parts: [...new Set(missed.flatMap(({ parts }) => parts))],
    neededMs: Math.max(...missed.map(({ neededMs }) => neededMs)),
  };
}

/** For the list of what was not checked. It does not change a verdict. */
export function openingOmissions(missed: MissedOpening | undefined): readonly UncheckedItem[] {
  if (missed === undefined) return [];
  const { neededMs } = missed;
  const time = neededMs < 60_000 ? `${neededMs / 1_000}s` : `${neededMs / 60_000}m`;
  return [
    unchecked({
      level: 'warning',
      name: `the opening's ${list(missed.parts.map((part) => `"${part}"`))}`,
      why: `the campaign's time was up; --for ${time} would cover the opening, or --fuzz ${time} in a gate`,
    }),
  ];
}

export function skippedOpening(seed: number): UncheckedItem {
  return unchecked({
    level: 'detail',
    name: 'the opening',
    why: `a single seed runs only its own trial; use a range, such as --seeds ${seed}..${seed + 9}`,
  });
}

export const noRandomTrials: UncheckedItem = unchecked({
  level: 'warning',
  name: 'random trials',
  why: 'the scripted trials used all of the time; raise --for, or --fuzz in a gate',
});
