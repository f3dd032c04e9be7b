// Summarizes and formats measured values, with their unit and spread.

import { durationText } from '../../../checkers/time-text.ts';
import { quantiles } from '../../../reports/model/operations/time-windows.ts';
import { countText } from '../../../reports/text/safe-text.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import type { Range } from './spread.ts';

export type Unit = 'ms' | 'ratio' | 'per second';

/** NaN without values. */
export function quantile(values: readonly number[], fraction: number): number {
  return values.toSorted((a, b) => a - b)[Math.max(0, Math.ceil(fraction * values.length) - 1)] ?? NaN;
}

export function medianOf(values: readonly number[]): number {
  return quantile(values, 0.5);
}

/** Summarizes latencies in nanoseconds. The result is empty if there are none. */
export function latencyOf(latencies: readonly number[]): {
  readonly p50Ms?: number;
  readonly p99Ms?: number;
} {
  const found = quantiles(latencies);
  return found === undefined ? {} : { p50Ms: msOf(found.p50), p99Ms: msOf(found.p99) };
}

/** Nanoseconds in milliseconds, with two decimals. */
export function msOf(nanos: number): number {
  return Math.round(nanos / 1e4) / 100;
}

export function msText(ms: number): string {
  return durationText(ms * nanosPerMs);
}

export function valueText(value: number, unit: Unit): string {
  if (unit === 'ms') return msText(value);
  return unit === 'ratio' ? value.toFixed(2) : `${countText(value)}/s`;
}

/** `median 210 ms, p95 640 ms, worst 702 ms`. */
export function spreadText(values: readonly number[]): string {
  const at = (fraction: number) => msText(quantile(values, fraction));
  return `median ${at(0.5)}, p95 ${at(0.95)}, worst ${at(1)}`;
}

/** `180 to 702 ms`. */
export function rangeText({ min, max }: Range, unit: Unit): string {
  const [from, to] = [valueText(min, unit), valueText(max, unit)];
  const suffix = /[^\d.,]+$/;
  const isSameUnit = suffix.exec(from)?.[0] === suffix.exec(to)?.[0];
  return `${isSameUnit ? from.replace(suffix, '') : from} to ${to}`;
}
