// The faults, length and load of a trial of storms, as multiples of the store's election time.

import { stormFault } from '../../../facts/storm-conditions.ts';
import type { SavedConfig } from '../../../plan/config/saved-config.ts';
import { settings } from '../../../plan/settings/settings.ts';
import { affordableMs, assumedTiming, electionMsOf, timeoutsFor } from './draw-load.ts';
import { faultOf, type StoreSearch } from './search-space.ts';
import { stormFaults } from './trial-themes.ts';

/** In elections. */
const lengths = { min: 12, max: 128 };
/** The system calls in a second of storms, compared with one of the measuring trial. */
const relativeCost = 1 / 2;
/** Most storms have fewer. Laps keep to this rate, so a lower one would spend the trial on them. */
const callsPerElection = 16;
const minRate = 8;

/**
 * By fault, the share of drawn storm trials that have it. A skewed clock excuses every stall of its trial, a replaced member suspends
 * Raft's rules for the whole group, and a slow cluster gets through few rounds.
 */
export const occasionalFaults: Readonly<Record<string, number>> = {
  clock: 1 / 5,
  membership: 1 / 2,
  delay: 1 / 2,
  'slow-disk': 1 / 2,
};

export interface StormKind {
  readonly isUsed: (fault: string) => boolean;
  /** Of the length that the store's cost allows. */
  readonly share: number;
}

/** For `--nemesis`. */
export function stormEntries(search: StoreSearch): readonly string[] {
  return stormFaults(search).map((fault) => (fault === stormFault && search.targeted?.[fault]?.[0]) || fault);
}

export function stormSettings(
  search: StoreSearch,
  { isUsed, share }: StormKind,
): Omit<SavedConfig, 'workload'> {
  const { timing = assumedTiming, checksLogs, callsPerSecond } = search;
  const electionMs = electionMsOf(search);
  const affordable = affordableMs(search) / electionMs / (callsPerSecond === undefined ? 1 : relativeCost);
  const elections = Math.max(lengths.min, share * Math.min(lengths.max, affordable));
  const warmUpMs = Math.max(300, 5 * timing.latencyMs);
  return {
    nemesis: stormEntries(search).filter((entry) => isUsed(faultOf(entry))),
    nemesisIntervalMs: electionMs,
    warmUpMs,
    timeLimitMs: warmUpMs + Math.round(elections * electionMs),
    rate: Math.max(minRate, Math.round((1_000 * callsPerElection) / electionMs)),
    concurrency: '4n',
    // A slow client is replaced, and its answer is still awaited for this long.
    opTimeoutMs: Math.max(settings.opTimeoutMs.default, 2 * electionMs, 8 * timing.latencyMs),
    ...timeoutsFor(timing, 0),
    ...(!checksLogs && { killAtEnd: true }),
  };
}
