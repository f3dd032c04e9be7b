// Latency and rate over time, in windows of equal length.

import type { History } from '../../checkers/history/history.ts';
import { outcomeAt, type RunFacts } from './run-facts.ts';

export interface Quantiles {
  /** Nanoseconds. */
  readonly p50: number;
  readonly p95: number;
  readonly p99: number;
  readonly max: number;
}

export interface Window {
  /** Nanoseconds since the start of the run. */
  readonly from: number;
  readonly to: number;
  /** Operations that ended in this window, by outcome. Operations without a completion are not counted. */
  readonly ok: number;
  readonly fail: number;
  readonly info: number;
  /** The latencies of ok operations that ended in this window; absent if there were none. */
  readonly latency?: Quantiles;
}

/** At most `count` windows of a round length over the whole run. */
export function performanceWindows(history: History, facts: RunFacts, count: number): readonly Window[] {
  if (facts.end <= 0) return [];
  const length = roundUp(facts.end / count);
  const number = Math.max(1, Math.ceil(facts.end / length));
  const outcomes = Array.from({ length: number }, () => ({ ok: 0, fail: 0, info: 0 }));
  const latencies: number[][] = Array.from({ length: number }, () => []);
  for (const index of facts.invocations) {
    const completion = history.partner(index);
    if (completion === -1) continue;
    const end = history.time(completion);
    const at = Math.min(number - 1, Math.floor(end / length));
    const outcome = outcomeAt(history, completion);
    const counts = outcomes[at];
    if (counts !== undefined) counts[outcome]++;
    if (outcome === 'ok') latencies[at]?.push(end - history.time(index));
  }
  return outcomes.map((counts, i) => {
    const latency = quantiles(latencies[i] ?? []);
    const from = i * length;
    return { from, to: from + length, ...counts, ...(latency === undefined ? {} : { latency }) };
  });
}

function roundUp(nanos: number): number {
  const power = 10 ** Math.floor(Math.log10(nanos));
  return Math.max(1, ([1, 2, 5, 10].find((factor) => factor * power >= nanos) ?? 10) * power);
}

/** The latencies of the ok operations, in nanoseconds. */
export function latenciesOf(history: History, invocations: Int32Array): number[] {
  const latencies: number[] = [];
  for (const index of invocations) {
    const end = history.partner(index);
    if (end !== -1 && history.type(end) === 'ok') latencies.push(history.time(end) - history.time(index));
  }
  return latencies;
}

/** By the nearest-rank method; undefined if there are no values. */
export function quantiles(values: readonly number[]): Quantiles | undefined {
  if (values.length === 0) return undefined;
  const sorted = Float64Array.from(values).sort();
  const at = (share: number): number => sorted[Math.max(0, Math.ceil(share * sorted.length) - 1)] ?? 0;
  return { p50: at(0.5), p95: at(0.95), p99: at(0.99), max: at(1) };
}
