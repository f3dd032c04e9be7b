// The fault injection interfaces. A nemesis executes calls such as {f: "start-partition"}, and a fault adds a schedule for
// injecting and healing.

import { type FaultRecord } from '../../checkers/faults/fault-record.ts';
import type { FaultBandLike } from '../../checkers/faults/fault-spans.ts';
import type { Trigger } from '../../checkers/faults/trigger.ts';
import type { Call, Op } from '../../checkers/history/operation.ts';
import type { FaultTraits } from '../facts/fault-traits.ts';
import type { OpGenerator, Wrapper } from '../generator/generator.ts';
import type { FaultEvidence } from './fault-evidence.ts';

export interface FaultCall extends Call {
  /** The call is made at this event, so it strikes at once. */
  readonly trigger?: Trigger;
  /** Its caller has chosen the moment in another way. */
  readonly isTimed?: true;
}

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
  invoke(call: FaultCall, signal: AbortSignal): Promise<FaultOutcome>;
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
  /** The calls that can run in the background, while other faults strike. */
  readonly inBackground?: readonly string[];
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
  /** Replaces the generators of these faults by a script. The main phase lasts until that ends, which may be after `lengthMs`. */
  readonly takeover?: {
    readonly faults: readonly string[];
    readonly run: (stage: FaultStage, lengthMs: number) => Promise<void>;
  };
  /** The final heal, after the main phase. */
  readonly recovery: OpGenerator;
}

/** What a script of faults runs on. Times are the history's. */
export interface FaultStage {
  /** Aborted when the script or the run has ended. From then on, no promise of the stage settles. */
  readonly signal: AbortSignal;
  /** Resolves to the completion. The call is made at `atMs`, by default at once. */
  make(step: { readonly on: 'nemesis'; readonly call: FaultCall; readonly atMs?: number }): Promise<Op>;
  /** In whole ticks of the run's timers. */
  nowMs(): number;
  sleep(ms: number): Promise<void>;
  /** Waits until the workload has written something on a node that is not cut off, and resolves to that time. Default timeout: `--overtime`. */
  awaitWrite(timeoutMs?: number): Promise<number>;
}

/** The shaded span in reports, from an applied `from` call to the next `to` call. Its color is `#rrggbb`. */
export type FaultBand = FaultBandLike;
