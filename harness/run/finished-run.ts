// A finished run as plain data. Reports render it, and `faultline check` rebuilds it from the run directory.
// A member that is declared here is not part of the library's types.

import type { CheckResult } from '../../checkers/checker.ts';
import type * as api from '../api/run.ts';
import type { MisspelledField } from '../core/system.ts';
import type { PlannedAdditions } from './additions.ts';
import type { WatchedNodes } from './observers/watched-nodes.ts';
import type { RaftEvidence } from './raft/raft-evidence.ts';

export type { Conclusion } from '../../checkers/checklist.ts';
export type { HarnessMeasures, HarnessProblem, StageTiming, VerdictSentence } from '../api/run.ts';

/** The run's plan, as written to run.json. */
export interface PlanSummary extends api.PlanSummary, PlannedAdditions {
  /** The user did not choose the quiet time, and so has not claimed that the properties outlast it. */
  readonly isQuietTimeDefault?: true;
  /** The functions whose success shows that the system has recovered. Versions up to 0.4.0 did not store them. */
  readonly progressCalls?: readonly string[];
  /** The functions that the closing lap compares with the warm-up. Absent in the built-in simulator, and up to version 0.5.0. */
  readonly lapCalls?: readonly string[];
  /** The length of the opening lap, if the warm-up was too short for it. It then comes on top of the warm-up and the time limit. */
  readonly addedWarmUpMs?: number;
  /** The nodes with `syncsLater`, if the test has power losses. Versions up to 0.4.0 did not store them. */
  readonly unsyncedNodes?: readonly string[];
  /** The size to which the values of some keys were padded. */
  readonly largeValueBytes?: number;
  /** Some nodes declare that they implement Raft. */
  readonly declaresRaft?: true;
  /** The system is built in or bundled, and is held to Raft's rules as far as its messages can be read. */
  readonly isKnownRaft?: true;
  /** The adapter declares that a `cas` is refused only if the value differs. */
  readonly strictCas?: true;
  /** The adapter declares that no node ever takes over from the primary. */
  readonly hasFixedPrimary?: true;
  /** Absent if the adapter has none. */
  readonly misspelledFields?: readonly MisspelledField[];
  /** Present if the test can show a failover: how long its first one waits, or 0 if it begins with none. */
  readonly failoverTimeoutMs?: number;
  /** How long a healthy majority may serve nothing. Versions up to 0.6.0 did not store it. */
  readonly recoveryTimeoutMs?: number;
  /** The nodes of the roles that declare `availableWithMajority`. */
  readonly nodesAvailableWithMajority?: readonly string[];
  /** Other tooling has started the cluster. */
  readonly isAttached?: true;
}

export interface Verdict extends api.Verdict {}

export interface TestRun extends Omit<api.TestRun, 'watched'> {
  readonly plan: PlanSummary;
  readonly verdict: Verdict;
  /** Loaded along with the history when reports are generated. */
  readonly watched?: WatchedNodes;
  /** A simulated run was disturbed from outside, or another run with its seed differed. */
  readonly mayNotRepeat?: boolean;
  /** Absent unless Raft's messages were checked. */
  readonly raftEvidence?: RaftEvidence;
}

/** The facts from which a verdict is concluded. */
export interface Ending {
  readonly result: CheckResult;
  readonly problems: readonly api.HarnessProblem[];
  readonly interrupted: boolean;
  /** The history ends before the plan did. */
  readonly partial: boolean;
  /** The run never finished: its controller was killed, or it is still running. */
  readonly cutOff?: boolean;
  /** Why --fail-fast stopped the run early; absent if it did not. */
  readonly endedEarly?: string;
  /** When a run is checked again: the violation that was found originally. */
  readonly violation?: string;
  /** Why the environment may have caused a crash. */
  readonly crashCaveat?: string;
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
