// Finds the kinds of calls that closing laps answer far more slowly than the warm-up did.

import { quantiles } from '../../../checkers/quantiles.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import type { UsualCalls } from '../../facts/recorded-facts.ts';
import { isAnswer } from '../record/call-errors.ts';
import { type Ended, kindOfCall } from '../record/ended-calls.ts';

/** A new leader or a cold cache may cost this much. */
const allowed = { factor: 5, extraMs: 100 };

/** The median latency of a kind of call on its slowest node, with one of those calls. */
interface Median {
  readonly example: Ended;
  readonly ms: number;
}

/** `usualMs` is the warm-up's median, whose slowest node need not be the same. */
export type Slowdown = Median & { readonly usualMs: number };

/** `limitMs` is the median that the user accepts. */
export function slowdownsOf(
  calls: readonly Ended[],
  usual: UsualCalls,
  limitMs: number = 0,
): readonly Slowdown[] {
  return [...Map.groupBy(calls, kindOfCall)].flatMap(([kind, own]) => {
    const [median, usualMs] = [slowestMedian(own), usual[kind]?.medianMs];
    if (median === undefined || usualMs === undefined) return [];
    return isFarSlower(median.ms, usualMs) && median.ms > limitMs ? { ...median, usualMs } : [];
  });
}

/** Undefined if no call was answered. */
export function slowestMedian(calls: readonly Ended[]): Median | undefined {
  const medians = [...Map.groupBy(calls.filter(isAnswer), ({ node }) => node).values()].map((own) => {
    const times = own.map(({ nanos }) => nanos / nanosPerMs);
    const [ms = 0] = quantiles(times, [0.5]);
    return { example: own[0] as Ended, ms: Math.round(ms) };
  });
  return medians.sort((a, b) => b.ms - a.ms)[0];
}

export function isFarSlower(ms: number, usualMs: number): boolean {
  return ms > allowed.factor * usualMs + allowed.extraMs;
}
