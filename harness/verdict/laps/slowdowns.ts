// Finds the kinds of calls that closing laps answer far more slowly than the warm-up did.

import { quantiles } from '../../../checkers/quantiles.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import { isAnswer } from '../record/call-errors.ts';
import { type Ended, kindOfCall } from '../record/ended-calls.ts';
import type { ReadCall } from './read-laps.ts';

/** A new leader or a cold cache may cost this much. */
const allowed = { factor: 5, extraMs: 100 };

/** The median latency of a kind of call on its slowest node. */
export interface Median {
  readonly node: string;
  readonly f: string;
  readonly ms: number;
}

/** `usualMs` is the warm-up's median, whose slowest node need not be the same. */
export type Slowdown = Median & { readonly usualMs: number };

/** `limitMs` is the median that the user accepts. */
export function slowdownsOf(
  warmUp: readonly ReadCall[],
  recent: readonly ReadCall[],
  limitMs: number = 0,
): readonly Slowdown[] {
  const before = mediansOf(warmUp);
  return [...mediansOf(recent)].flatMap(([kind, median]) => {
    const usualMs = before.get(kind)?.ms;
    const isSlow = usualMs !== undefined && isFarSlower(median.ms, usualMs) && median.ms > limitMs;
    return isSlow ? { ...median, usualMs } : [];
  });
}

/** By kind of call. */
export function mediansOf(calls: readonly ReadCall[]): ReadonlyMap<string, Median> {
  const byKind = Map.groupBy(calls.map(({ op }) => op).filter(isAnswer), kindOfCall);
  return new Map(byKind.entries().map(([kind, own]) => [kind, slowestNode(own)]));
}

function slowestNode(calls: readonly Ended[]): Median {
  const medians = [...Map.groupBy(calls, ({ node }) => node)].map(([node, own]) => {
    const times = own.map(({ nanos }) => nanos / nanosPerMs);
    const [ms = 0] = quantiles(times, [0.5]);
    return { node, f: (own[0] as Ended).f, ms: Math.round(ms) };
  });
  return medians.reduce((slowest, each) => (each.ms > slowest.ms ? each : slowest));
}

export function isFarSlower(ms: number, usualMs: number): boolean {
  return ms > allowed.factor * usualMs + allowed.extraMs;
}
