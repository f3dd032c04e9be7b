// The size of a lap, which is a fixed number of the workload's calls in bursts from all clients at once. Pure.

import { traitsOf } from '../core/environment-traits.ts';
import type { PlanSummary } from './plan-summary.ts';

export const minLapCalls = 48;
const minBursts = 6;
/** In real time, a low rate makes a lap smaller instead of longer, down to `minRealBursts`. */
const maxRealSeconds = 5;
const minRealBursts = 2;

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
