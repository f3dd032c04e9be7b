// The options of `run`, and the finished run that it returns.

import type { CheckResult } from '../../checkers/checker.ts';
import type { Checklist, Conclusion, Goal } from '../../checkers/checklist.ts';
import type { NamedTarget } from '../../checkers/coverage/named-targets.ts';
import type { ExcusedEvent } from '../../checkers/excused-event.ts';
import type { FaultBandLike } from '../../checkers/faults/fault-spans.ts';
import type { History } from '../../checkers/history/history.ts';
import type { Op } from '../../checkers/history/operation.ts';
import type { Json } from '../../checkers/json.ts';
import type { CheckerSpec } from '../../checkers/registry.ts';
import type { UncheckedItem } from '../../checkers/unchecked-item.ts';
import type { Environment, MessageCount } from './environment.ts';
import type { Role } from './system.ts';

/** The second argument of `run`. */
export interface RunOptions {
  readonly observer?: RunObserver;
  /**
   * Aborting heals all faults, stops the cluster and checks what was recorded. The result is "interrupted" unless a violation was
   * found.
   */
  readonly signal?: AbortSignal;
  /** Called once the environment is up. From then on, a forced exit must tear it down. */
  readonly onEnvironment?: (environment: Environment) => void;
}

/** Progress of a run for the user. The run does not depend on it. */
export interface RunObserver {
  stage?(name: string): void;
  folder?(path: string): void;
  op?(op: Op): void;
  note?(text: string): void;
  /** The latest error of a node that is still starting; undefined once it is ready. */
  startError?(node: string, text: string | undefined): void;
}

/** The run's plan, as written to run.json. */
export interface PlanSummary {
  readonly name: string;
  readonly workload: string;
  /** The name of the model, or of the checker if it has no model. */
  readonly model: string;
  /** The checker, so that the run can be checked again; absent if the checker was passed as an object. */
  readonly checker?: CheckerSpec;
  /** What nodes wrote before the first operation was synced, so that faults could not destroy it. */
  readonly durableStart?: true;
  /** What `--allow` accepts besides the checker's anomalies: `liveness`, invariants and assertions. */
  readonly allow?: readonly string[];
  /** No exit is excused. */
  readonly strictExits?: true;
  /** The nodes that do not claim to keep their state under these faults. */
  readonly stateLosses?: readonly { readonly faults: readonly string[]; readonly nodes: readonly string[] }[];
  /** The required functions that need not succeed before the faults. */
  readonly requiredOnlyAfter?: readonly string[];
  /** The functions that must succeed before and after faults, and be tried during them. */
  readonly required: readonly string[];
  /** The functions that do not change the store; absent if the workload does not say. */
  readonly reads?: readonly string[];
  /** Set if each required function only has to succeed once, at any time. */
  readonly isOnceEnough?: true;
  /** `none` for a history from another tool, in which case only this plan's name, model, nodes and command are known. */
  readonly environment: string;
  readonly system: { readonly name: string; readonly [field: string]: Json };
  readonly nodes: readonly string[];
  /** Absent if all nodes are alike. */
  readonly roles?: readonly Role[];
  /** The number of client threads; 0 if unknown. */
  readonly concurrency: number;
  /** Requested operations per second, across all threads. */
  readonly rate: number;
  readonly timeLimitMs: number;
  readonly opTimeoutMs: number;
  readonly seed: number;
  readonly faults: readonly FaultBandLike[];
  /** The targets that the user gave to the faults. Each must be hit. */
  readonly targets?: readonly NamedTarget[];
  /** What the run must show besides its faults and calls: its checks, and the return of its nodes. */
  readonly goals: readonly Goal[];
  /** The versions between which the `upgrade` fault moves the nodes. */
  readonly upgrade?: Upgrade;
  /** Thresholds that fail the run. */
  readonly costLimits?: CostLimits;
  /** The test as data, with its seed. Absent if the config contained code. */
  readonly config?: object;
  /** The command that repeats this run, for display; empty if there is none. */
  readonly command: string;
  /** The history has no timestamps: events are one millisecond apart, and only their order is meaningful. */
  readonly timeless?: true;
  /** Set when the system is a mutant, which every report must show. */
  readonly mutant?: string;
  /** Advice for a run that did not expose the mutant's bug, one line per entry. */
  readonly mutantAdvice?: readonly string[];
}

export interface VerdictSentence {
  /** The sentence shown in the terminal, the report, the summary and JUnit output. */
  readonly sentence: string;
  /** The part of it after `INVALID: ` and before the run's circumstances. */
  readonly reason: string;
}

/** What a run has shown. */
export interface Verdict extends VerdictSentence {
  readonly conclusion: Conclusion;
  /** The history is incomplete: the run was interrupted or crashed, or the last line is truncated. */
  readonly partial: boolean;
  /** What the run had to show, and whether it did. The conclusion follows from it. */
  readonly checklist: Checklist;
  /** What went wrong without being a violation, each distinct event once. Absent if nothing did. */
  readonly excused?: readonly ExcusedEvent[];
  /** What was not checked. It does not change the conclusion. Absent if there is no gap. */
  readonly omissions?: readonly UncheckedItem[];
  /** For an unknown verdict: what to change to get a definite one, one short line per entry. */
  readonly advice?: readonly string[];
}

/** A failure of the harness or its environment, or a node that did not start. */
export interface HarnessProblem {
  readonly stage: string;
  readonly message: string;
  readonly node?: string;
  /** The node's log lines around the error. */
  readonly log?: readonly string[];
  /** The fault that the environment turned out not to support. */
  readonly impossibleFault?: string;
  /** The node's process ran, but exited or hung before it served, so the store may be at fault. */
  readonly isFailedStart?: true;
  /** The adapter is at fault, so another attempt would fail in the same way. */
  readonly isUsageError?: true;
}

export interface StageTiming {
  readonly stage: string;
  readonly ms: number;
}

/** Measurements of the controller: its stalls widen the intervals of operations and can hide bugs. */
export interface HarnessMeasures {
  /** Event-loop delay in milliseconds while operations ran. */
  readonly eventLoopLagMs: { readonly p50: number; readonly p99: number; readonly max: number };
  /** Completed client operations per second, from the first invocation to the last completion. */
  readonly achievedRate: number;
  /** Replies that arrived after their operation had been recorded as unknown; they were dropped. */
  readonly lateReplies: number;
}

/** A finished run. */
export interface TestRun {
  readonly plan: PlanSummary;
  readonly history: History;
  readonly result: CheckResult;
  readonly verdict: Verdict;
  readonly problems: readonly HarnessProblem[];
  readonly stages: readonly StageTiming[];
  /** Events that do not change the verdict, such as errors that client code did not catch. */
  readonly notes?: readonly string[];
  readonly measures?: HarnessMeasures;
  /** Wall-clock start, ISO 8601. */
  readonly startedAt: string;
  /** The real start of a simulated run, whose `startedAt` is in simulated time. ISO 8601. */
  readonly madeAt?: string;
  readonly versions: { readonly [what: string]: string };
  /** Counts of the messages between nodes; absent if the environment cannot observe them. */
  readonly messageCounts?: readonly MessageCount[];
  /** The rare code in which a fault had held threads, if the run ended before the history could record its heal. */
  readonly heldAtEnd?: readonly string[];
  /** In a system with roles: the nodes that each node uses. Only a run that was read from its directory has them. */
  readonly usedNodes?: { readonly [node: string]: readonly string[] };
}

export interface VersionPair {
  readonly from: string;
  readonly to: string;
  /** The role whose nodes move. Default: all nodes. */
  readonly role?: string;
}

/** What a run upgrades. With several roles, `from` and `to` are the first role's versions. */
export interface Upgrade extends VersionPair {
  readonly roles?: readonly VersionPair[];
}

export interface CostLimits {
  /** Messages between nodes, per operation. */
  readonly messages?: number;
  readonly medianMs?: number;
  readonly highestMs?: number;
  /** The fraction of operations that did not succeed. */
  readonly failed?: number;
}
