// The faults, length and load of a trial of storms, as multiples of the store's election time.

import type { SavedConfig } from '../../../plan/config/saved-config.ts';
import { stormFault } from '../../../run/nemesis/storm/conditions.ts';
import { affordableMs, assumedTiming, electionMsOf, timeoutsFor } from './draw-load.ts';
import type { StoreSearch } from './search-space.ts';
import { stormFaults } from './trial-themes.ts';

/** In elections. A violation is simulated twice, so two short trials find it sooner than a long one. */
const lengths = { min: 12, max: 64 };
const callsPerElection = 8;
/** Long logs and stale reads need some calls, however slow the elections are. */
const minRate = 8;

/** How many election times one trial may last at the store's cost. */
export function affordableElections(search: StoreSearch): number {
  return affordableMs(search) / electionMsOf(search);
}

export function stormSettings(search: StoreSearch): Omit<SavedConfig, 'workload'> {
  const { timing = assumedTiming, targeted, checksLogs } = search;
  const electionMs = electionMsOf(search);
  const elections = Math.min(lengths.max, Math.max(lengths.min, affordableElections(search)));
  const warmUpMs = Math.max(300, 5 * timing.latencyMs);
  return {
    nemesis: stormFaults(search).map((fault) => (fault === stormFault && targeted?.[fault]?.[0]) || fault),
    nemesisIntervalMs: electionMs,
    warmUpMs,
    timeLimitMs: warmUpMs + Math.round(elections * electionMs),
    rate: Math.max(minRate, Math.round((1_000 * callsPerElection) / electionMs)),
    concurrency: '4n',
    opTimeoutMs: Math.max(electionMs, 8 * timing.latencyMs),
    ...timeoutsFor(timing, 0),
    ...(!checksLogs && { killAtEnd: true }),
  };
}
