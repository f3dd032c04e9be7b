// All decisions about a run, made before it has any effect.

import type { Checker } from '../../../checkers/checker.ts';
import type { History } from '../../../checkers/history/history.ts';
import type { Json } from '../../../checkers/json.ts';
import type { LiveChecker } from '../../../checkers/online/live-checker.ts';
import type * as api from '../../api/run.ts';
import type { EnvironmentProvider } from '../../core/environment.ts';
import type { Salt } from '../../core/random.ts';
import type { SettingValues, System } from '../../core/system.ts';
import type { PlanSummary } from '../../facts/plan-summary.ts';
import type { BrokenCheck } from '../../facts/recorded-facts.ts';
import type { OpGenerator } from '../../generator/generator.ts';
import type { Workload } from '../../generator/workload.ts';
import type { FaultTargets } from '../../nemesis/fault-targets.ts';
import type { Script } from '../../scenario/script.ts';

export interface TestPlan {
  readonly summary: PlanSummary;
  readonly environment: EnvironmentProvider;
  readonly system: System;
  /** Hides the values that may be secrets. Absent if the plan was not made from a config. */
  readonly maskSecrets?: (text: string) => string;
  /** The environment variables that the adapter's or the workload's file mentions. */
  readonly namedVariables?: readonly string[];
  /** Absent if the system lists none. */
  readonly settings?: SettingValues;
  /** The names in `--settings`. */
  readonly namedSettings?: readonly string[];
  readonly workload: Workload;
  readonly checker: Checker;
  /** Whether only the user's checker knows what a reply to this function means. Absent with a built-in checker. */
  readonly isOwnCall?: (f: string) => boolean;
  /** Replaces all phases, for an experiment that only measures. */
  readonly generator?: OpGenerator;
  /** Absent: faults come at random times. */
  readonly script?: Script;
  /** The reads that show what has become of the keys that the script has used. */
  readonly finalReadsOfScript?: (keys: readonly Json[], timeoutMs: number) => OpGenerator;
  /** Client threads and keys that get no calls from some time on. */
  readonly stopped?: Stopped;
  /** The seeds that take over at these times in the history, by changing `salt`. */
  readonly reseeds?: readonly { readonly seed: number; readonly atMs: number }[];
  /** The salt of the workload's streams. */
  readonly salt?: Salt;
  /** Names of faults; see harness/nemesis/registry.ts. */
  readonly faults: readonly string[];
  /** Explicit fault targets. By default, targets are random. */
  readonly faultTargets?: FaultTargets;
  /** Mean time between two calls of one fault. */
  readonly nemesisIntervalMs: number;
  /** The interval starts at `nemesisIntervalMs`, and grows with the length of the run so far. */
  readonly intervalGrows?: boolean;
  /** The user did not choose the interval. */
  readonly isIntervalDefault?: boolean;
  /** If set, waits are drawn between this and the interval. By default they vary around the interval. */
  readonly shortestWaitMs?: number;
  /** If set, faults take turns, and each is extended to a random length of up to this. */
  readonly maxOutageMs?: number;
  /** The fault-free period before the first fault. It counts toward the time limit, except for the summary's `addedWarmUpMs`. */
  readonly warmUpMs: number;
  /** The fault-free period after the last heal, in which damage becomes visible. It comes after the time limit. */
  readonly calmMs: number;
  /** How much longer each phase may run to see the successes that it needs. */
  readonly overtimeMs?: number;
  /** How long the failover before the random faults waits for a new leader. Absent or 0: the run has none. */
  readonly failoverTimeoutMs?: number;
  /** How long to wait for a leader after the last heal. Default: one minute. */
  readonly leaderMs?: number;
  /** How soon after the last heal a write must succeed. Absent: the run does not wait for a stalled cluster. */
  readonly recovery?: { readonly timeoutMs: number } | undefined;
  /** How soon after the last heal every node must be back, and each call be served as before. Absent: neither is checked. */
  readonly returnTimeoutMs?: number;
  /** The rules that the run broke, among those that only its environment can check. Called at the end, with any error that ended it. */
  readonly findBrokenChecks?: (history: History, error: unknown) => Promise<readonly BrokenCheck[]>;
  /** The timeout for all final reads together. */
  readonly finalMs: number;
  /** The timeout for all nodes to become ready. */
  readonly setUpMs: number;
  /** Leave the cluster running at the end. */
  readonly keep: boolean;
  /** Partitions also cut clients off from the nodes of the smaller side. */
  readonly cutClients: boolean;
  /** Faults can destroy what nodes did not sync in their first start. */
  readonly risksFirstStart?: true;
  /** Clients hold their requests to a paused node until just before it resumes. */
  readonly waitForResume?: boolean;
  /** A node gets fewer of the calls that it keeps refusing. */
  readonly avoidRefusals?: boolean;
  /** The number of closing laps after the recovery timeout, even if the system has recovered. */
  readonly extraLaps?: number;
  /** The first violation ends the run. */
  readonly failFast?: boolean;
  /** With `failFast`: checks operations during the run. Absent if the workload's checker needs the whole history. */
  readonly liveChecker?: LiveChecker;
  /** The signatures and kinds of the violations that do not end the run. After such a crash, the node restarts. */
  readonly continueAfter?: readonly string[];
  /** A crash of a node ends the run. */
  readonly stopOnCrash?: boolean;
  /** The rest of the script is left out once one of its waits has run out with no fault active. */
  readonly endsOnStall?: true;
  /** The nodes are not asked to stop. The environment kills them. */
  readonly killAtEnd?: boolean;
  readonly checkTimeoutMs: number;
  readonly checkMemoryBytes: number;
  /** Root of the run directories. */
  readonly directory: string;
}

export interface RunObserver extends api.RunObserver {
  /** A wait that the history does not show, such as for `followers`. It lasts until the next one, or the next stage. */
  onWaitFor?(what: string): void;
  /** Progress within a stage, such as a step of an image's build. An observer without this function gets it as a note. */
  onStep?(text: string): void;
}

/** For each stopped thread and key, the time in the history from which it gets no calls, in milliseconds. */
export interface Stopped {
  readonly threads: ReadonlyMap<number, number>;
  readonly keys: ReadonlyMap<string, number>;
}
