// The faults, length and load of a trial of storms, as multiples of the store's election time. Pure.

import type { SavedConfig } from '../../../plan/config/saved-config.ts';
import { stormFault } from '../../../run/nemesis/storm/conditions.ts';
import { faultsOfStorm } from '../../../run/nemesis/storm/storm.ts';
import { affordableMs, assumedTiming, electionMsOf, timeoutsFor } from './draw-load.ts';
import type { StoreSearch } from './search-space.ts';

/** In elections. A violation is simulated twice, so two short trials find it sooner than a long one. */
const lengths = { min: 12, max: 64 };
const callsPerElection = 8;
/** Long logs and stale reads need some calls, however slow the elections are. */
const minRate = 8;

/** The storm, and the faults that it strikes with. Empty if the campaign cannot have one. */
export function stormFaults({ faults, storm, targeted }: StoreSearch): readonly string[] {
  if (storm === undefined) return [];
  const untargeted = faults.filter((fault) => targeted?.[fault]?.includes(fault) ?? true);
  const used = faultsOfStorm(untargeted, storm.syncsLater);
  return used.length === 0 ? [] : [stormFault, ...used];
}

export function stormSettings(search: StoreSearch): Omit<SavedConfig, 'workload'> {
  const { timing = assumedTiming, targeted, checksLogs } = search;
  const electionMs = electionMsOf(search);
  const elections = Math.min(lengths.max, Math.max(lengths.min, affordableMs(search) / electionMs));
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
