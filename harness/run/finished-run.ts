// What is left after a run: plain data that reports render and that `faultline check` rebuilds from the run directory.

import type { CheckResult } from '../../checkers/checker.ts';
import type { History } from '../../checkers/history/history.ts';
import type { Json } from '../../checkers/json.ts';
import type { CheckerSpec } from '../../checkers/registry.ts';
import type { MessageCount } from '../core/environment.ts';
import type { CostLimits } from './costs.ts';
import type { FaultBand } from './nemesis/nemesis.ts';
import type { VersionPair } from './nemesis/process/version-pair.ts';
import type { WatchedNodes } from './watched-nodes.ts';

/** The plan of the run, as written to run.json. */
export interface PlanSummary {
  readonly name: string;
  readonly workload: string;
  /** The name of the model, or of a checker that has none. */
  readonly model: string;
  /** What checked it, to check it again; absent where the checker was an object of the program that made the run. */
  readonly checker?: CheckerSpec;
  /** The functions that have to succeed before, during and after faults. */
  readonly required: readonly string[];
  /** They have to succeed once, at any time. */
  readonly isOnceEnough?: true;
  /** `none` for a history of another tool: then only name, model, nodes and command of this plan are known. */
  readonly environment: string;
  readonly system: { readonly name: string; readonly [field: string]: Json };
  readonly nodes: readonly string[];
  /** Threads of clients; 0: not known. */
  readonly concurrency: number;
  /** Requested operations per second, all threads together. */
  readonly rate: number;
  readonly timeLimitMs: number;
  readonly opTimeoutMs: number;
  readonly seed: number;
  readonly faults: readonly FaultBand[];
  /** The versions between which the fault `upgrade` moves the nodes. */
  readonly upgrade?: VersionPair;
  /** What the run may cost at most. */
  readonly costLimits?: CostLimits;
  /** The test as data, with its seed; `parseSavedConfig` validates it. Absent in older runs and if the config contained code. */
  readonly config?: object;
  /** The command that repeats this run, for display; empty if there is none. */
  readonly command: string;
  /** The recording has no times: events are one millisecond apart, and only their order is meaningful. */
  readonly timeless?: true;
  /** Set when the system is a mutant, which every report must show. */
  readonly mutant?: string;
  /** Advice for a run in which the mutant's bug did not show, a line each. */
  readonly mutantAdvice?: readonly string[];
}

/** The result of a run. Violation outranks all; harness/run/exit-codes.ts has the exit codes. */
export type Conclusion = 'valid' | 'violation' | 'unknown' | 'harness-failure' | 'interrupted';

export interface Verdict {
  readonly conclusion: Conclusion;
  /** The sentence shown by terminal, report, summary and JUnit. */
  readonly sentence: string;
  /** The history ends early: interrupted, crashed, or its last line cut off. */
  readonly partial: boolean;
  /** For an unknown verdict: what to change for a definite one, a short line each. */
  readonly advice?: readonly string[];
}

/** The facts from which a verdict is concluded. */
export interface Ending {
  readonly result: CheckResult;
  readonly problems: readonly HarnessProblem[];
  readonly interrupted: boolean;
  /** The history ends before the plan did. */
  readonly partial: boolean;
  /** The run has no end: its controller was killed, or it is still running. */
  readonly cutOff?: boolean;
  /** What ended the run before its time because of --fail-fast; absent where nothing did. */
  readonly endedEarly?: string;
  /** If a run is checked again, the violation that was found when it ended. */
  readonly violation?: string;
  /** Client operations in the history. */
  readonly operations: number;
  readonly plan?: PlanSummary;
  /** Absent if the history was not saved. */
  readonly repetition?: Repetition;
}

/** How to check the same history again. */
export interface Repetition {
  /** Without the limits below. */
  readonly command: string;
  readonly timeMs: number;
  readonly memoryBytes: number;
}

/** A failure of the harness or its environment, never of the system under test. */
export interface HarnessProblem {
  readonly stage: string;
  readonly message: string;
  readonly node?: string;
  /** The lines of the node's log around its error. */
  readonly log?: readonly string[];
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
  /** What the nodes sent each other; absent where that was not seen. */
  readonly messageCounts?: readonly MessageCount[];
  /** Read beside the history where reports are made. */
  readonly watched?: WatchedNodes;
}
