// Finds the kinds of calls that a closing lap answers far more slowly than the warm-up did.

import { faultCalls } from '../../../checkers/faults/fault-spans.ts';
import type { History } from '../../../checkers/history/history.ts';
import { quantiles } from '../../../checkers/quantiles.ts';
import { groupBy } from '../../core/group-by.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import type { Control } from '../../facts/recorded-facts.ts';
import { isAnswer } from './call-errors.ts';
import { type Ended, kindOfCall } from './ended-calls.ts';

/** A new leader or a cold cache may cost this much. */
const allowed = { factor: 5, extraMs: 100 };

/** The medians are those of the slowest node, which need not be the same one. */
export type Slowdown = {
  readonly f: string;
  readonly usualMs: number;
  readonly ms: number;
};

export function slowdownsOf(before: readonly Ended[], lap: readonly Ended[]): readonly Slowdown[] {
  const usual = groupBy(before.filter(isAnswer), kindOfCall);
  const slowdowns: Slowdown[] = [];
  for (const [kind, calls] of groupBy(lap.filter(isAnswer), kindOfCall)) {
    const usualMs = slowestMedianMs(usual.get(kind) ?? []);
    const ms = slowestMedianMs(calls);
    if (usualMs === undefined || ms === undefined || !isFarSlower(ms, usualMs)) continue;
    slowdowns.push({ f: (calls[0] as Ended).f, usualMs: Math.round(usualMs), ms: Math.round(ms) });
  }
  return slowdowns;
}

function slowestMedianMs(calls: readonly Ended[]): number | undefined {
  const medians: number[] = [];
  for (const own of groupBy(calls, ({ node }) => node).values()) {
    const times = own.map(({ nanos }) => nanos / nanosPerMs);
    medians.push(...quantiles(times, [0.5]));
  }
  return medians.length === 0 ? undefined : Math.max(...medians);
}

/** Those that the run recorded, because they lasted until its recovery timeout. */
export function lastingSlowdowns(history: History): readonly Slowdown[] {
  const recorded = faultCalls(history).findLast(({ outcome }) => outcome.evidence.slowdowns !== undefined);
  const slowdowns = recorded?.outcome.evidence.slowdowns ?? [];
  return slowdowns.map(({ f = '', usualMs = 0, ms = 0 }) => ({ f, usualMs, ms }));
}

/** A system may slow down as its data grows, which is no failure to recover. */
export function isSlowWithoutFaults({ f, ms }: Slowdown, control: Control | undefined): boolean {
  const controlMs = control?.slowMs?.[f];
  return controlMs !== undefined && !isFarSlower(ms, controlMs);
}

function isFarSlower(ms: number, usualMs: number): boolean {
  return ms > allowed.factor * usualMs + allowed.extraMs;
}
