// Chooses the length, rate, clients, timeouts and pace of faults of a trial, as multiples of the store's own timing. Pure.

import type { Stream } from '../../../core/random.ts';
import type { SavedConfig } from '../../../plan/config/saved-config.ts';
import { settings } from '../../../plan/settings/settings.ts';
import { faultTraits } from '../../../run/nemesis/registry.ts';
import type { SystemTiming } from '../system-timing.ts';
import type { Combination } from './draw-combination.ts';
import { isTransactional, nodeCount } from './search-space.ts';

/** For a store that could not be measured. Common Raft libraries are about this fast. */
const assumedTiming: SystemTiming = { startMs: 2_000, latencyMs: 10, failoverMs: 1_500, recoveryMs: 1_000 };

interface Shape {
  /** The longest fault, in outages. */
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
  /** Outlasts timeouts that the probe did not meet, and keeps a new leader's log shorter than the old leader's. */
  sparse: { interval: [2, 3], minIntervalMs: 3_000, length: 6, minLengthMs: 20_000, operations: 700 },
  /** Leaves time for many kinds of faults. */
  long: { interval: [1.5], minIntervalMs: 2_000, length: 10, minLengthMs: 30_000, operations: 1_400 },
} satisfies Record<string, Shape>;

export type LoadShape = keyof typeof shapes;

const manyClients = 12;
const rates = { min: 10, max: 600 };
/** A slow store gets fewer faults instead of a trial that is longer than this. */
const maxLengthMs = 60_000;

export function drawShape({ workload, faults, isLong, isFirst }: Combination, stream: Stream): LoadShape {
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
  { faults, nodes }: Combination,
  { timing = assumedTiming, stretch = 1 }: { readonly timing?: SystemTiming; readonly stretch?: number },
  stream: Stream,
) {
  const oneOf = <const T>(what: string, choices: readonly T[]): T => stream.fork(what).source().pick(choices);
  const shape: Shape = shapes[name];
  const outageMs = outageOf(timing, faults);
  const intervalMs = Math.round(Math.max(shape.minIntervalMs, oneOf('interval', shape.interval) * outageMs));
  const wantedMs = stretch * Math.max(shape.minLengthMs, shape.length * intervalMs);
  const lengthMs = Math.round(Math.min(wantedMs, Math.max(maxLengthMs, 2 * intervalMs)));
  const rate = Math.round(
    Math.min(rates.max, Math.max(rates.min, (stretch * shape.operations * 1_000) / lengthMs)),
  );
  const warmUpMs = Math.max(300, 5 * timing.latencyMs);
  // Clients that wait on a stale leader neither write to the new one nor read stale data. Longer timeouts expose what the
  // store does with requests that it retries.
  const opTimeoutMs = oneOf('timeout', [300, Math.max(500, intervalMs / 4), Math.max(1_000, intervalMs)]);
  return {
    warmUpMs,
    timeLimitMs: warmUpMs + lengthMs,
    shortestWaitMs: 10,
    nemesisIntervalMs: intervalMs,
    rate,
    // With one client more than nodes, some nodes only get reads. A deposed leader that gets a write often notices, and stops answering.
    concurrency:
      name === 'burst'
        ? manyClients
        : oneOf('concurrency', [manyClients, manyClients, '2n', nodeCount(nodes) + 1]),
    opTimeoutMs: Math.round(Math.max(opTimeoutMs, 8 * timing.latencyMs)),
    ...timeoutsFor(timing),
  } satisfies Partial<SavedConfig>;
}

/** How long the store needs to get over one of these faults. */
function outageOf(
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

/** Timeouts are only raised, for a store that is too slow for their defaults. */
function timeoutsFor({ startMs, latencyMs, failoverMs = 0, recoveryMs = 0 }: SystemTiming) {
  const comebackMs = Math.max(startMs, recoveryMs) + failoverMs + 10 * latencyMs;
  const patientMs = 5 * comebackMs;
  return {
    overtimeMs: Math.max(5_000, 3 * comebackMs),
    ...(patientMs > settings.startTimeoutMs.default && { startTimeoutMs: patientMs }),
    ...(patientMs > settings.recoveryTimeoutMs.default && { recoveryTimeoutMs: patientMs }),
    ...(patientMs > settings.finalTimeoutMs.default && { finalTimeoutMs: patientMs }),
  };
}
