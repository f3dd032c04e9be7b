// A scorecard's data: the guarantees of a replicated system, the experiments that test them, and their results.

import type { TestConfig } from '../../plan/config/test-config.ts';
import type { RunOutcome } from '../runner/attempt.ts';
import type { CpuUsage } from './cpu-usage.ts';
import type { FaultRound } from './fault-rounds.ts';
import type { Load, LoadResult } from './load.ts';
import type { Unit } from './measured-values.ts';
import type { RandomSchedules } from './random-schedules.ts';
import type { RateAt, ScalabilityLaw } from './scalability-law.ts';

/** `not-shown` means that the experiments could not be run, or reached no verdict. */
export type Standing = 'held' | 'broken' | 'not-shown';

export interface Guarantee {
  readonly name: string;
  readonly title: string;
  /** Pure: everything that was measured is in the results. */
  readonly assess: (results: readonly ExperimentResult[]) => Assessment;
  readonly experiments: (isShort: boolean, setting: Setting) => readonly Experiment[];
  /** What `--short` leaves out. */
  readonly leftOut?: (setting: Setting) => string | undefined;
}

/**
 * A single run. It injects faults at random times, or one at a time if it has `rounds`, or none if
 * it has a `load`.
 */
export interface Experiment {
  /**
   * The name of the run's directory. Guarantees whose experiments have the same name share the run.
   */
  readonly name: string;
  readonly config: Omit<TestConfig, 'workload'> & Partial<Pick<TestConfig, 'workload'>>;
  readonly rounds?: (nodes: readonly string[]) => readonly FaultRound[];
  /** The load for a cluster of this size. */
  readonly load?: (nodes: number) => Load;
  /** Random fault schedules to test instead of a single run. */
  readonly schedules?: RandomSchedules;
}

export interface ExperimentResult extends Pick<RunOutcome, 'sentence' | 'reason'> {
  readonly name: string;
  /** `refused` means that the system or the environment does not support the experiment. */
  readonly conclusion: RunOutcome['conclusion'] | 'refused';
  /** The weaker guarantees that a non-linearizable history still satisfies. */
  readonly consistency?: string;
  /** The run's directory, relative to the scorecard's. */
  readonly folder?: string;
  readonly rounds: readonly Round[];
  readonly loads?: readonly LoadResult[];
  /** The CPU that the nodes and clients used under the load. */
  readonly processors?: CpuUsage;
  /** A note that other processes left the run too little CPU. */
  readonly overload?: string;
  /** Present only for the set workload. */
  readonly elements?: { readonly acknowledged: number; readonly lost: number };
}

export function resultWithoutRun(
  name: string,
  conclusion: ExperimentResult['conclusion'],
  sentence: string,
): ExperimentResult {
  return { name, conclusion, sentence, reason: sentence, rounds: [] };
}

/** The impact of one fault on clients. Times are in milliseconds. */
export interface Round {
  readonly fault: string;
  /** A description of the target nodes or the partition shape. */
  readonly target: string;
  /** Whether a majority of the nodes was running and connected. */
  readonly hasMajority: boolean;
  /** Whether a leader was among the nodes that the fault hit. */
  readonly hitLeader: boolean;
  /** Whether the fault hit a majority of the nodes. */
  readonly hitMajority: boolean;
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
  /** Until the cluster, and each node that was hit, had served a request again. */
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
  /** The guarantee's threshold. */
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

/** The contents of scorecard.json. */
export interface Scorecard {
  readonly format: typeof scorecardFormat;
  readonly startedAt: string;
  readonly setting: Setting;
  readonly isShort: boolean;
  readonly rows: readonly Row[];
}

/** The cluster that is tested. */
export interface Setting extends Pick<TestConfig, 'nodes' | 'mutant' | 'baseImage'> {
  /** A system name or an adapter path. */
  readonly system: string;
  readonly environment: string;
  readonly seed: number;
}
