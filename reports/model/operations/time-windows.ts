// Latency and rate over time, in windows of equal length. The page's script uses it too.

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

/** Calls `visit` for each completed operation, without an object for each. Times are nanoseconds. */
export type Completions = (
  visit: (end: number, latency: number, outcome: 'ok' | 'fail' | 'info', f: string) => void,
) => void;

/** At most `count` windows of a round length. The last one may end after `to`. */
export function windowsBetween(
  completions: Completions,
  from: number,
  to: number,
  count: number,
): readonly Window[] {
  if (to <= from) return [];
  const length = roundUp((to - from) / count);
  const number = Math.max(1, Math.ceil((to - from) / length));
  const windows = Array.from({ length: number }, () => ({
    ok: 0,
    fail: 0,
    info: 0,
    latencies: [] as number[],
  }));
  completions((end, latency, outcome) => {
    if (end < from || end > from + number * length) return;
    const window = windows[Math.min(number - 1, Math.floor((end - from) / length))];
    if (window === undefined) return;
    window[outcome]++;
    if (outcome === 'ok') window.latencies.push(latency);
  });
  return windows.map(({ latencies, ...counts }, i) => {
    const latency = quantiles(latencies);
    return { from: from + i * length, to: from + (i + 1) * length, ...counts, ...(latency && { latency }) };
  });
}

function roundUp(nanos: number): number {
  const power = 10 ** Math.floor(Math.log10(nanos));
  return Math.max(1, ([1, 2, 5, 10].find((factor) => factor * power >= nanos) ?? 10) * power);
}

/** By the nearest-rank method; undefined if there are no values. */
export function quantiles(values: readonly number[]): Quantiles | undefined {
  if (values.length === 0) return undefined;
  const sorted = Float64Array.from(values).sort();
  const at = (share: number): number => sorted[Math.max(0, Math.ceil(share * sorted.length) - 1)] ?? 0;
  return { p50: at(0.5), p95: at(0.95), p99: at(0.99), max: at(1) };
}
