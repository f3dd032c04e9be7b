// Chooses the length, rate, clients, timeouts and pace of faults of a trial, as multiples of the store's own timing.

import { defined } from '../../../core/defined.ts';
import type { Stream } from '../../../core/random.ts';
import { faultTraits } from '../../../nemesis/registry.ts';
import type { SavedConfig } from '../../../plan/config/saved-config.ts';
import { settings } from '../../../plan/settings/settings.ts';
import type { SystemTiming } from '../system-timing.ts';
import type { Combination } from './draw-combination.ts';
import { assumedFailoverMs } from './measure-timing.ts';
import { isTransactional, nodeCount, type StoreSearch } from './search-space.ts';

/** For a store that could not be measured. Common Raft libraries are about this fast. */
export const assumedTiming: SystemTiming = {
  startMs: 2_000,
  latencyMs: 10,
  failoverMs: 1_500,
  recoveryMs: 1_000,
};

const minElectionMs = 300;
/** The system calls of the nodes that a trial may cost. That is about 20 s of CPU time. */
const affordableCalls = 120_000;
const affordableRealMs = 15_000;

/** Long enough for a node that hears no leader to campaign, and for a leader that hears nobody to step down. */
export function failoverMsOf({ timing = assumedTiming }: StoreSearch): number {
  return Math.round(Math.max(minElectionMs, timing.failoverMs ?? assumedFailoverMs(timing.startMs)));
}

/** As close to one election as it is known. */
export function electionMsOf(search: StoreSearch): number {
  return Math.max(minElectionMs, search.timing?.electionMs ?? failoverMsOf(search));
}

/** The length of a trial that repeats its faults for as long as the store's cost allows. */
export function affordableMs({ callsPerSecond }: StoreSearch): number {
  return callsPerSecond === undefined ? affordableRealMs : (1_000 * affordableCalls) / callsPerSecond;
}

interface Shape {
  /** The longest fault, in multiples of the time that the store needs to get over one. */
  readonly interval: readonly number[];
  readonly minIntervalMs: number;
  /** The length of the trial, in intervals. */
  readonly length: number;
  readonly minLengthMs: number;
  readonly operations: number;
}

const shapes = {
  /** Many faults within one failover, and races between clients. */
  burst: { interval: [0.5], minIntervalMs: 300, length: 5, minLengthMs: 3_000, operations: 1_500 },
  /** Faults that just outlast a failover, one after the other. */
  dense: { interval: [1.5, 2], minIntervalMs: 300, length: 4, minLengthMs: 3_000, operations: 1_200 },
  /** Outlasts timeouts that the first trial did not meet, and keeps a new leader's log shorter than the old leader's. */
  sparse: { interval: [2, 3], minIntervalMs: 3_000, length: 6, minLengthMs: 20_000, operations: 700 },
  /** Leaves time for many kinds of faults. */
  long: { interval: [1.5], minIntervalMs: 2_000, length: 10, minLengthMs: 30_000, operations: 1_400 },
  /** Has time for a damaged node to wait until the others converge, and for failovers after that. */
  damage: { interval: [1.5], minIntervalMs: 1_000, length: 15, minLengthMs: 30_000, operations: 600 },
  /** Has time for several nodes to leave, rejoin and restart. */
  membership: { interval: [1, 1.5], minIntervalMs: 500, length: 15, minLengthMs: 20_000, operations: 900 },
  /** The interval is the time between outages. Their limit decides the length of the trial. */
  outages: { interval: [1], minIntervalMs: 1_000, length: 4, minLengthMs: 40_000, operations: 600 },
  /** Faults are so short that a retry succeeds before the client gives up. */
  retries: { interval: [0.5], minIntervalMs: 300, length: 20, minLengthMs: 8_000, operations: 800 },
} satisfies Record<string, Shape>;

/** Trials take these limits in turn: for sessions and retries, for leases and locks, and for the slowest common timers. */
const outageLimitsMs = [45_000, 10_000, 45_000, 150_000];
/** In multiples of the limit. An outage lasts a third of it on average. */
const outageTrialLength = 2;

export type LoadShape = keyof typeof shapes;

const manyClients = 12;
const rates = { min: 10, max: 600 };
/** A slow store gets fewer faults instead of a trial that is longer than this. */
const maxLengthMs = 60_000;

export function drawShape(
  { workload, faults, isLong, isFirst, theme }: Combination,
  stream: Stream,
): LoadShape | 'storm' {
  if (theme !== undefined) return theme.name;
  if (isLong) return 'long';
  if (isFirst) return 'dense';
  // A burst is too short for many faults.
  const burstShare = faults.length > 3 ? 0 : isTransactional(workload) ? 2 / 3 : 1 / 3;
  if (stream.fork('burst').draw(0) < burstShare) return 'burst';
  return stream.fork('sparse').draw(0) < 1 / 4 ? 'sparse' : 'dense';
}

/** `stretch` lengthens the trials of a store whose start is expensive. */
export function drawLoad(
  name: LoadShape,
  { faults, nodes, theme }: Combination,
  { timing = assumedTiming, stretch = 1, fixed, maxOutageMs, backends = [] }: StoreSearch,
  stream: Stream,
) {
  const oneOf = <const T>(what: string, choices: readonly T[]): T => stream.fork(what).source().pick(choices);
  const shape: Shape = shapes[name];
  const disruptionMs = disruptionOf(timing, faults);
  const intervalMs =
    fixed.nemesisIntervalMs ??
    Math.round(Math.max(shape.minIntervalMs, oneOf('interval', shape.interval) * disruptionMs));
  const factor = theme === undefined ? stretch : 1;
  const wantedMs = factor * Math.max(shape.minLengthMs, shape.length * intervalMs);
  const lengthMs = Math.round(Math.min(wantedMs, Math.max(maxLengthMs, 2 * intervalMs)));
  const rate = Math.round(
    Math.min(rates.max, Math.max(rates.min, (factor * shape.operations * 1_000) / lengthMs)),
  );
  const warmUpMs = Math.max(300, 5 * timing.latencyMs);
  // Clients that wait on a stale leader neither write to the new one nor read stale data. Longer timeouts expose what the
  // store does with requests that it retries.
  const opTimeoutMs = oneOf('timeout', [300, Math.max(500, intervalMs / 4), Math.max(1_000, intervalMs)]);
  const limitMs = theme?.name === 'outages' ? outageLimitMs(theme.turn, maxOutageMs) : 0;
  // Services and their backends each need their own outages.
  const rounds = name === 'outages' && backends.length > 0 ? 2.5 : 1;
  // These clients wait out most faults. Each call that timed out would make the history more ambiguous, and its check slower.
  const minOpTimeoutMs = name === 'retries' ? settings.opTimeoutMs.default : limitMs / 3;
  return {
    warmUpMs,
    timeLimitMs: warmUpMs + Math.round(rounds * Math.max(lengthMs, outageTrialLength * limitMs)),
    ...(limitMs > 0 && { maxOutageMs: limitMs }),
    shortestWaitMs: 10,
    nemesisIntervalMs: intervalMs,
    rate,
    // With one client more than nodes, some nodes only get reads. A deposed leader that gets a write often notices, and stops answering.
    concurrency:
      name === 'burst'
        ? manyClients
        : oneOf('concurrency', [manyClients, manyClients, '2n', nodeCount(nodes) + 1]),
    opTimeoutMs: Math.round(Math.max(opTimeoutMs, minOpTimeoutMs, 8 * timing.latencyMs)),
    ...timeoutsFor(timing, limitMs),
  } satisfies Partial<SavedConfig>;
}

/** The user's limit replaces the longest one, and caps the others. */
function outageLimitMs(turn: number, maxMs: number | undefined): number {
  const limitMs = outageLimitsMs[turn % outageLimitsMs.length] as number;
  if (maxMs === undefined) return limitMs;
  return limitMs === Math.max(...outageLimitsMs) ? maxMs : Math.min(limitMs, maxMs);
}

/** How long the store needs to get over one of these faults. */
function disruptionOf(
  { startMs, latencyMs, failoverMs, recoveryMs = startMs }: SystemTiming,
  faults: readonly string[],
): number {
  const effects = faults.map((fault) => faultTraits(fault).effect);
  return Math.max(
    5 * latencyMs,
    // A pause shows most once another leader has written.
    (failoverMs ?? recoveryMs) * (effects.includes('pauses') ? 1.5 : 1),
    effects.includes('kills') ? recoveryMs : 0,
  );
}

/** Timeouts are only raised, for a store that is too slow for their defaults, or after a long outage. */
export function timeoutsFor(
  { startMs, latencyMs, failoverMs = 0, recoveryMs = 0 }: SystemTiming,
  maxOutageMs: number,
) {
  const comebackMs = Math.max(startMs, recoveryMs) + failoverMs + 10 * latencyMs;
  const patientMs = 5 * comebackMs;
  // A client that doubles its delay after each attempt may stay away for as long again as the outage, and jitter adds to that.
  const backOffMs = 2 * maxOutageMs;
  const raised = (defaultMs: number, extraMs: number): number | undefined =>
    patientMs > defaultMs || extraMs > 0 ? Math.max(patientMs, defaultMs) + extraMs : undefined;
  return {
    overtimeMs: Math.max(5_000, 3 * comebackMs) + backOffMs,
    ...defined({
      startTimeoutMs: raised(settings.startTimeoutMs.default, 0),
      recoveryTimeoutMs: raised(settings.recoveryTimeoutMs.default, backOffMs),
      finalTimeoutMs: raised(settings.finalTimeoutMs.default, backOffMs),
    }),
  };
}
