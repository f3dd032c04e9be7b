// What a run records besides its history, from which its verdict follows. None of it says whether the system did right.

import type { Wait } from '../../checkers/actions/doubts.ts';
import type { CheckResult } from '../../checkers/checker.ts';
import type { LoggedException } from '../../checkers/excused-event.ts';
import type { NodeName, UnexpectedExit } from '../core/environment.ts';
import type { RunningVersion } from '../core/system.ts';
import type { Obstacle } from '../traffic/payload.ts';
import { failingDiskFaults } from './disk-faults.ts';
import type { PlanSummary } from './plan-summary.ts';
import type { ScenarioEnd } from './scenario-end.ts';

/** The states into which faults put a node, as far as they bear on its exits. */
export const exitConditions = [...failingDiskFaults, 'damaged', 'removed', 'joining'] as const;
export type ExitCondition = (typeof exitConditions)[number];

/** It has a version if the node's role has several, and the run started the node. */
export interface RecordedExit extends UnexpectedExit, Partial<RunningVersion> {
  readonly stage: 'startup' | 'operations' | 'shutdown';
  /** On the history's clock, in nanoseconds. Absent outside of the operations. */
  readonly at?: number;
  readonly conditions?: readonly ExitCondition[];
  /** Its restart policy starts it again. */
  readonly isSupervised?: true;
  /** The node is declared as a job, or has not yet shown itself to be a server. */
  readonly mayBeJob?: true;
  /** The nodes that it was known to use. */
  readonly uses?: readonly NodeName[];
  /** The used nodes that were not healthy right after the exit. */
  readonly downServices?: readonly NodeName[];
}

/** What was seen of a node after the last heal. */
export interface NodeReturn {
  readonly node: NodeName;
  readonly role: string;
  /** `crashed`: it is down after a crash. */
  readonly state: 'back' | 'crashed' | 'down';
  /** A clause about the node, such as `it fails its health check`. */
  readonly detail: string;
  readonly conditions?: readonly ExitCondition[];
}

/** A node whose position in the log stayed behind what was committed at the last heal. */
export interface LaggingFollower {
  readonly node: NodeName;
  readonly index: number;
  readonly owed: number;
  /** For how long it did not advance. */
  readonly waitedMs: number;
  /** The snapshot messages that it received meanwhile, if any were seen. */
  readonly snapshots?: number;
}

/** A node that was seen neither to catch up after the last heal, nor to stay behind. */
export interface UnseenFollower {
  readonly node: NodeName;
  /** What used to show its position. */
  readonly source: 'status' | 'messages';
  /** Why the recording of messages ended early, as a clause. */
  readonly cutOffReason?: string;
}

export interface ForbiddenLine {
  readonly node: string;
  /** Relative to the run directory. */
  readonly file: string;
  /** 1-based. */
  readonly line: number;
  readonly text: string;
  /** The line and its surrounding lines. */
  readonly context: readonly string[];
}

export interface UnreadLog {
  readonly node: string;
  /** Its path on the node. */
  readonly file: string;
  readonly reason: string;
}

/** A rule that the run broke outside its history: one that only the built-in simulator can check, or that of the first write. */
export interface BrokenCheck {
  readonly check: string;
  /** Absent if the check has only one rule. */
  readonly rule?: string;
  readonly sentence: string;
}

/** By kind of call, how a system served it without faults. The median is that of the slowest node. */
export type UsualCalls = Readonly<
  Record<string, { readonly refusedShare: number; readonly medianMs?: number }>
>;

/** What the same test showed at its end without faults. */
export interface Control {
  /** In its laps after the recovery timeout. */
  readonly closing?: UsualCalls;
  /** In those after the quiet time. */
  readonly late?: UsualCalls;
  /** The signatures of the steps that did not complete at its end, because they were refused. */
  readonly refusedSteps?: readonly string[];
  /** By property, how long it took to hold. */
  readonly waits?: Readonly<Record<string, Wait>>;
  /** The reason for its verdict, if that was a violation. */
  readonly violation?: string;
  /** They count against the run that it is for. */
  readonly wrongResults?: readonly BrokenCheck[];
  /** It did not reach its end, and so shows nothing. */
  readonly isPartial?: true;
}

/** The results of checks that the run's other facts do not suffice to repeat. Null if such a check had nothing to report. */
export type RecordedChecks = Readonly<
  Partial<Record<'actions' | 'liveness' | 'nodes' | 'costs', CheckResult | null>>
>;

/** Each is a member of run.json. */
export interface RecordedFacts {
  /** Every exit that no fault brought about. */
  readonly exits: readonly RecordedExit[];
  /** Absent if the system declares no forbidden log lines. */
  readonly forbiddenLines?: readonly ForbiddenLine[];
  /** How many lines were searched for them. */
  readonly searchedLogLines?: number;
  /** The log files that could not be searched. */
  readonly unreadLogs?: readonly UnreadLog[];
  /** The forbidden lines that a node logged once a disk fault had reached it. */
  readonly linesAfterDiskFaults?: readonly ForbiddenLine[];
  /** Absent if the run ended early, and in the register's fuzz trials. */
  readonly nodeReturns?: readonly NodeReturn[];
  readonly laggingFollowers?: readonly LaggingFollower[];
  readonly unseenFollowers?: readonly UnseenFollower[];
  /** By node, the nodes that it used at the end of the run. Absent: every node uses all others. */
  readonly usedNodes?: Readonly<Record<NodeName, readonly NodeName[]>>;
  /** The nodes that a crash had left down at the end of the run. */
  readonly crashedNodes?: readonly NodeName[];
  readonly loggedExceptions?: readonly CountedException[];
  /** The nodes that did not stop in time at the end of the run. */
  readonly hungAtEnd?: readonly NodeName[];
  /** The nodes with an empty data directory at the end of a run that may kill nodes. */
  readonly nodesWithoutFiles?: readonly NodeName[];
  /** The names in `--settings` that the adapter never read. */
  readonly unreadSettings?: readonly string[];
  /** The other settings that the user gave. */
  readonly readSettings?: readonly string[];
  /** Why the environment could not show all of a Raft store's messages, as a clause. */
  readonly raftUnseen?: string;
  /** Why some of its traffic could not be read. */
  readonly raftObstacle?: Obstacle;
  /** How many messages the nodes sent during the first failover. Absent without one, or if messages are not counted. */
  readonly failoverMessages?: number;
  /** Absent if the run had no scenario, or ended before it. */
  readonly scenario?: ScenarioEnd;
  readonly brokenChecks?: readonly BrokenCheck[];
  /** Absent if the run needed no control run. */
  readonly control?: Control;
  readonly recordedChecks?: RecordedChecks | undefined;
}

export type JudgedPlan = Pick<PlanSummary, 'nodes' | 'faults' | 'environment'> & Partial<PlanSummary>;

export interface CountedException extends LoggedException {
  readonly count: number;
  /** It still occurred once the store had served a call after the last fault or heal. */
  readonly outlastsFaults?: boolean;
}
