// The faults, length and load of a trial of storms, as multiples of the store's election time.

import { traitsOf } from '../../../core/environment-traits.ts';
import { stormFault } from '../../../facts/storm-conditions.ts';
import type { SavedConfig } from '../../../plan/config/saved-config.ts';
import { affordableMs, assumedTiming, electionMsOf, timeoutsFor } from './draw-load.ts';
import type { StoreSearch } from './search-space.ts';
import { stormFaults } from './trial-themes.ts';

/** In elections. */
const lengths = { min: 12, max: 64 };

/** Neither heavy nor light can replace the other. Laps keep to the rate, so a lower `minRate` would spend a slow store's trial on them. */
const loads = {
  /** Long logs and frequent reads show most bugs soonest. */
  heavy: { callsPerElection: 8, minRate: 8, lengthFactor: 1 },
  /** Logs stay close, so elections are contested, which shows bugs in voting. */
  light: { callsPerElection: 3, minRate: 4, lengthFactor: 1.5 },
  /** Few calls cost little, so the rarest bugs in voting get more elections. */
  long: { callsPerElection: 3, minRate: 4, lengthFactor: 2.5 },
};

export type StormLoad = keyof typeof loads;

/** How many election times one trial may last at the store's cost. */
export function affordableElections(search: StoreSearch): number {
  return affordableMs(search) / electionMsOf(search);
}

/** In real time, fewer calls save nothing, so the load is always heavy. */
export function stormSettings(search: StoreSearch, load: StormLoad = 'heavy'): Omit<SavedConfig, 'workload'> {
  const { timing = assumedTiming, targeted, checksLogs, fixed } = search;
  const { hasVirtualTime } = traitsOf(fixed.environment ?? 'sim');
  const { callsPerElection, minRate, lengthFactor } = loads[hasVirtualTime ? load : 'heavy'];
  const electionMs = electionMsOf(search);
  const elections = Math.max(lengths.min, lengthFactor * Math.min(lengths.max, affordableElections(search)));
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
