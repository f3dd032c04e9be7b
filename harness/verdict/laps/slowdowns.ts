// Finds the kinds of calls that a closing lap answers far more slowly than the warm-up did.

import { quantiles } from '../../../checkers/quantiles.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import type { Control } from '../../facts/recorded-facts.ts';
import { isAnswer } from './call-errors.ts';
import { type Ended, kindOfCall } from './ended-calls.ts';

/** A new leader or a cold cache may cost this much. */
const allowed = { factor: 5, extraMs: 100 };

/** The medians are those of the slowest node, which need not be the same one. */
export type Slowdown = {
  /** The slowest node in the lap. */
  readonly node: string;
  readonly f: string;
  readonly usualMs: number;
  readonly ms: number;
};

export function slowdownsOf(before: readonly Ended[], lap: readonly Ended[]): readonly Slowdown[] {
  const usual = Map.groupBy(before.filter(isAnswer), kindOfCall);
  const slowdowns: Slowdown[] = [];
  for (const [kind, calls] of Map.groupBy(lap.filter(isAnswer), kindOfCall)) {
    const [usualMs, slowest] = [slowestNode(usual.get(kind) ?? [])?.ms, slowestNode(calls)];
    if (usualMs === undefined || slowest === undefined || !isFarSlower(slowest.ms, usualMs)) continue;
    const { f } = calls[0] as Ended;
    slowdowns.push({ node: slowest.node, f, usualMs: Math.round(usualMs), ms: Math.round(slowest.ms) });
  }
  return slowdowns;
}

/** By its median latency. */
function slowestNode(calls: readonly Ended[]): Pick<Slowdown, 'node' | 'ms'> | undefined {
  const medians = [...Map.groupBy(calls, ({ node }) => node)].map(([node, own]) => {
    const times = own.map(({ nanos }) => nanos / nanosPerMs);
    const [ms = 0] = quantiles(times, [0.5]);
    return { node, ms };
  });
  return medians.toSorted((a, b) => b.ms - a.ms)[0];
}

/** A system may slow down as its data grows, which is no failure to recover. */
export function isSlowWithoutFaults({ f, ms }: Slowdown, control: Control | undefined): boolean {
  const controlMs = control?.slowMs?.[f];
  return controlMs !== undefined && !isFarSlower(ms, controlMs);
}

function isFarSlower(ms: number, usualMs: number): boolean {
  return ms > allowed.factor * usualMs + allowed.extraMs;
}
