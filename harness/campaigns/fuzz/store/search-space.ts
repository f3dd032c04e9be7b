// What the tests of a store's fuzz campaign are drawn from.

import { actions } from '../../../../checkers/actions/steps.ts';
import type { UncheckedItem } from '../../../../checkers/unchecked-item.ts';
import type { SavedConfig } from '../../../plan/config/saved-config.ts';
import type { FuzzOptions } from '../fuzz-options.ts';
import type { SystemTiming } from '../system-timing.ts';

export type SearchOptions = FuzzOptions & { readonly system: string; readonly environment: string };

export interface SearchedWorkload {
  /** For a workload file, whose `name` is its path. */
  readonly nameInRuns?: string;
  readonly name: string;
  /** The directory of its runs in a corpus. */
  readonly series?: string;
  /** The number of different calls that it makes on this store. */
  readonly calls?: number;
  /** The calls that `--skip-calls` accepts. */
  readonly skippableCalls?: readonly string[];
  /** The calls that every test leaves out. */
  readonly skippedCalls?: readonly string[];
  /** Its tests can use `--fail-fast`. */
  readonly endsEarly?: boolean;
}

export interface StoreSearch {
  /** The faults and targets that the user named, in Faultline's spelling. */
  readonly nemesis?: readonly string[];
  /** The settings that every test gets, such as the system and its guarantees. */
  readonly fixed: Omit<SavedConfig, 'workload'>;
  readonly workloads: readonly SearchedWorkload[];
  /** Workloads that the store serves but that cannot run, each with its reason. */
  readonly leftOut?: readonly UncheckedItem[];
  readonly faults: readonly string[];
  /** Faults that the campaign does not cover, but that a theme or a trial in the corpus may have. */
  readonly undrawnFaults?: readonly string[];
  /** Absent if no trial may have storms. They need not be among `faults`, since they inject only those. */
  readonly storm?: { readonly syncsLater: boolean };
  /** By fault, the entries of `--nemesis` to draw from, such as `kill:n1`. Absent if neither the user nor roles give it targets. */
  readonly targeted?: Readonly<Record<string, readonly string[]>>;
  /** The roles that keep running, and that clients reach only through other roles. */
  readonly backends?: readonly string[];
  /** If absent, the cluster size is random. */
  readonly nodes?: NonNullable<SavedConfig['nodes']>;
  /** Some trials have one of these numbers of nodes instead. Present if `nodes` comes from a list of sizes. */
  readonly largerSizes?: readonly number[];
  /** Its nodes must not all lose power at once. */
  readonly syncsLater?: boolean;
  /** The values to draw from, by setting. */
  readonly settings?: Readonly<Record<string, readonly string[]>>;
  /** Its clients can switch to other nodes, and no guarantee depends on which node they use. */
  readonly canFollowLeader?: boolean;
  /** The size of the values in the opening's trial with large ones. Absent if it has no such trial. */
  readonly largeValueBytes?: number;
  readonly deletesRegisters?: boolean;
  /** The store supports `--keep-connections`. */
  readonly canKeepConnections?: boolean;
  /** It has forbidden log lines, which a killed node may still hold in a buffer. */
  readonly checksLogs?: boolean;
  /** Its clients leave no transaction open after an error. */
  readonly rollsBack?: boolean;
  /** Absent until the store has been measured, and if that failed. */
  readonly timing?: SystemTiming;
  /** The user's limit for long outages; 0 if there are to be none. */
  readonly maxOutageMs?: number;
  /** Multiplies the length of trials. */
  readonly stretch?: number;
  /** The system calls of all nodes in a simulated second. Absent in real time. */
  readonly callsPerSecond?: number;
}

/** The opening's own lengths, pauses and waits would override the user's. */
export function isPacedByUser({ fixed }: StoreSearch): boolean {
  return (fixed.timeLimitMs ?? fixed.nemesisIntervalMs) !== undefined || fixed.overtimeMs === 0;
}

export const largeClusterSize = 5;

/** A test whose seed is set. */
export type TrialConfig = SavedConfig & { readonly seed: number };

export function nodeCount(nodes: NonNullable<SavedConfig['nodes']>): number {
  return typeof nodes === 'number' ? nodes : nodes.length;
}

/** `kill` for `kill:leader`. */
export function faultOf(entry: string): string {
  return entry.split(':')[0] ?? entry;
}

/** Its calls consist of several requests, and conflict with each other. */
export function isTransactional({ name }: SearchedWorkload): boolean {
  return ['append', 'wr', 'bank'].includes(name);
}

/** After an error, a transaction may still be open, and a correct adapter may rely on closing the connection to abort it. */
export function mayKeepConnections(search: StoreSearch, workload: SearchedWorkload): boolean {
  const mayUseTransactions = isTransactional(workload) || workload.name === actions;
  return search.canKeepConnections === true && (search.rollsBack === true || !mayUseTransactions);
}
