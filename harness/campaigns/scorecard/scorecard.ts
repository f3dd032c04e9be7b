// A scorecard's data: the guarantees of a replicated system, the experiments that test them, and their results.

import type { TestConfig } from '../../plan/config/test-config.ts';
import type { Conclusion } from '../../run/finished-run.ts';
import type { FaultRound } from './fault-rounds.ts';
import type { Load, LoadResult } from './load.ts';
import type { Unit } from './measured-values.ts';
import type { ProcessorUse } from './processor-use.ts';
import type { RandomSchedules } from './random-schedules.ts';
import type { RateAt, ScalabilityLaw } from './scalability-law.ts';

/** `not-shown`: the experiments could not be made, or came to no verdict. */
export type Standing = 'held' | 'broken' | 'not-shown';

export interface PromiseType {
  readonly name: string;
  readonly title: string;
  /** Pure: everything that was measured is in the results. */
  readonly assess: (results: readonly ExperimentResult[]) => Assessment;
  readonly experiments: (isShort: boolean, setting: Setting) => readonly Experiment[];
  /** What `--short` leaves out. */
  readonly leftOut?: (setting: Setting) => string | undefined;
}

/** A run, with faults at random times, with one fault after the other if there are rounds, or without faults under a load. */
export interface Experiment {
  /** The name of its run's directory. Promises that have an experiment of the same name share its run. */
  readonly name: string;
  readonly config: Omit<TestConfig, 'workload'> & Partial<Pick<TestConfig, 'workload'>>;
  readonly rounds?: (nodes: readonly string[]) => readonly FaultRound[];
  /** The load for a cluster of this size. */
  readonly load?: (nodes: number) => Load;
  /** Instead of a run. */
  readonly schedules?: RandomSchedules;
}

export interface ExperimentResult {
  readonly name: string;
  /** `refused`: the system or the environment cannot be asked for it. */
  readonly conclusion: Conclusion | 'refused';
  readonly sentence: string;
  /** What a history that is not linearizable still keeps. */
  readonly consistency?: string;
  /** The run's directory, relative to the scorecard's. */
  readonly folder?: string;
  readonly rounds: readonly Round[];
  readonly loads?: readonly LoadResult[];
  /** What the nodes and the clients used of this machine under the load. */
  readonly processors?: ProcessorUse;
  /** Set if other programs left the run too little of this machine, in words. */
  readonly overload?: string;
  /** Present only for the set workload. */
  readonly elements?: { readonly acknowledged: number; readonly lost: number };
}

/** What clients saw of one fault. Times in milliseconds. */
export interface Round {
  readonly fault: string;
  /** The chosen nodes or the shape, in words. */
  readonly target: string;
  /** Whether a majority of the nodes ran and could talk. */
  readonly hasMajority: boolean;
  /** Whether a leader was among the nodes that the fault hit. */
  readonly hitLeader: boolean;
  /** Whether it hit most of the nodes; absent in scorecards of earlier versions. */
  readonly hitMajority?: boolean;
  /** Successful operations on the other nodes, before and during the fault. */
  readonly healthy: Speed;
  readonly faulty: Speed;
  /** The longest time without a success during the fault. */
  readonly interruptionMs: number;
  /**
   * The time from the fault until the rate was back to 90% of the healthy rate; absent if that did not happen before the
   * heal.
   */
  readonly recoveredMs?: number;
  readonly repair: Heal;
  /** Operations that began without a majority, a second or more after it was lost, and succeeded. */
  readonly withoutMajority: number;
}

export interface Speed {
  readonly perSecond: number;
  readonly p50Ms?: number;
  readonly p99Ms?: number;
}

/** Times from the start of the heal. Each is absent if it was not reached before the next fault. */
export interface Heal {
  /** Until the first success. */
  readonly firstMs?: number;
  /** Until the rate was 90 % of the healthy one. */
  readonly recoveredMs?: number;
  /** Until each node that was hit had served again, and the cluster at all. */
  readonly allServedMs?: number;
}

export interface Assessment {
  readonly standing: Standing;
  readonly sentence: string;
  readonly plot?: Plot;
}

/** Measured values by group, on one axis. */
export interface Plot {
  readonly title: string;
  readonly unit: Unit;
  /** The bound of the promise. */
  readonly limit?: number;
  readonly groups: readonly Figure[];
  /** The rates by number of clients, with the law that was fitted to them. */
  readonly growth?: { readonly points: readonly RateAt[]; readonly law: ScalabilityLaw };
}

export interface Figure {
  readonly label: string;
  readonly values: readonly number[];
}

export interface Row extends Assessment {
  readonly name: string;
  readonly title: string;
  readonly results: readonly ExperimentResult[];
}

export const scorecardFormat = 1;

/** scorecard.json */
export interface Scorecard {
  readonly format: typeof scorecardFormat;
  readonly startedAt: string;
  readonly setting: Setting;
  readonly isShort: boolean;
  readonly rows: readonly Row[];
}

/** The cluster that is tested. */
export interface Setting extends Pick<TestConfig, 'nodes' | 'mutant' | 'baseImage'> {
  /** A name or a file. */
  readonly system: string;
  readonly environment: string;
  readonly seed: number;
}
