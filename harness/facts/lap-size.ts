// The size of a lap, which is a fixed number of the workload's calls in bursts from all clients at once. Pure.

import { traitsOf } from '../core/environment-traits.ts';
import type { PlanSummary } from './plan-summary.ts';

const minLapCalls = 48;
const minBursts = 6;
/** In real time, a low rate makes a lap smaller instead of longer, down to `minRealBursts`. */
const maxRealSeconds = 5;
const minRealBursts = 2;

/** The calls after the recovery timeout. Only they can convict, since a recovery may cause errors until then. */
const sampleCalls = 500;
/** In real time, a low rate makes that sample smaller instead of longer. */
const maxRealSampleMs = 60_000;

export interface LapSize {
  readonly clients: number;
  readonly calls: number;
  /** At the run's rate. It includes the pause after the last burst. */
  readonly lengthMs: number;
}

export function lapSize({
  concurrency: clients,
  rate,
  environment,
}: Pick<PlanSummary, 'concurrency' | 'rate' | 'environment'>): LapSize {
  const bursts = Math.max(minBursts, Math.ceil(minLapCalls / clients));
  const maxBursts = traitsOf(environment).hasVirtualTime
    ? Infinity
    : Math.max(minRealBursts, Math.floor((maxRealSeconds * rate) / clients));
  const calls = clients * Math.min(bursts, maxBursts);
  return { clients, calls, lengthMs: Math.floor((1000 * calls) / rate) };
}

/** `calls` and `ms` count from the recovery timeout. */
export function isSampleComplete(calls: number, ms: number, hasVirtualTime: boolean): boolean {
  return calls >= sampleCalls || (!hasVirtualTime && calls > 0 && ms >= maxRealSampleMs);
}
