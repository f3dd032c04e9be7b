// The fault injection interfaces. A nemesis executes calls such as {f: "start-partition"}, and a fault adds a schedule for
// injecting and healing.

import { type FaultRecord } from '../../checkers/faults/fault-record.ts';
import type { FaultBandLike } from '../../checkers/faults/fault-spans.ts';
import type { Call } from '../../checkers/history/operation.ts';
import type { FaultTraits } from '../facts/fault-traits.ts';
import type { OpGenerator, Wrapper } from '../generator/generator.ts';
import type { FaultEvidence } from './fault-evidence.ts';

export interface FaultOutcome extends FaultRecord {
  readonly evidence: FaultEvidence;
}

export interface Nemesis {
  /** The calls that it accepts. */
  readonly fs: readonly string[];
  /** Time limit of one call, if not the default. */
  readonly timeoutMs?: number;
  /** Faults are restored in ascending order, see {@link restoreOrder}. Absent means last. */
  readonly restoreOrder?: number;
  /** Never throws if a fault does not take effect: that is `failed`. Starts nothing after the signal was aborted. */
  invoke(call: Call, signal: AbortSignal): Promise<FaultOutcome>;
  /** Undoes everything that this nemesis has done. Idempotent. */
  restore(): Promise<FaultOutcome>;
}

/**
 * Each step depends on the earlier ones: a starting node needs the network and a writable disk, and clocks are read through
 * running processes.
 */
export const restoreOrder = { net: 0, paused: 1, machine: 2, dead: 3, clocks: 4 } as const;

/** The properties of a fault that do not depend on a cluster. */
export interface FaultDescription extends FaultTraits {
  readonly name: string;
  /** One line for `faultline list`. */
  readonly about: string;
  readonly band: FaultBand;
}

export interface Fault extends FaultDescription {
  readonly nemesis: Nemesis;
  /** Alternates between injecting and healing during the main phase. */
  readonly generator: OpGenerator;
  /** Ends the main phase: waits for a call that runs in the background. */
  readonly finish?: OpGenerator;
  /** Begins the main phase: isolates the leader until another node has taken over. */
  readonly failover?: ((timeoutMs: number, companions?: readonly Wrapper[]) => OpGenerator) | undefined;
  /** Adds calls of this fault to the other faults' calls, at the moments when it does the most harm. */
  readonly accompany?: ((during: 'failover' | 'random faults') => Wrapper) | undefined;
  /** Replaces the generators of these faults. The main phase lasts until the schedule ends, which may be after `lengthMs`. */
  readonly takeover?: {
    readonly faults: readonly string[];
    readonly schedule: (lengthMs: number) => OpGenerator;
  };
  /** The final heal, after the main phase. */
  readonly recovery: OpGenerator;
}

/** The shaded span in reports, from an applied `from` call to the next `to` call. Its color is `#rrggbb`. */
export type FaultBand = FaultBandLike;
