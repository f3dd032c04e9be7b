// The interface of a run's checks.

import type { Budget, Checker } from '../../../checkers/checker.ts';
import type { RaftFindings } from '../../../checkers/raft/check-raft.ts';
import type { MessageCount } from '../../core/environment.ts';
import type { Assertion } from '../../facts/assertions.ts';
import type { LeaderLine } from '../../facts/leader-claims.ts';
import type { PlanSummary } from '../../facts/plan-summary.ts';
import type { RecordedFacts } from '../../facts/recorded-facts.ts';
import type { StatusLine } from '../../facts/status-lines.ts';
import type { JudgedRun } from '../record/judged-run.ts';
import type { Outcome } from './outcome.ts';

/** All that the verdict depends on, besides the history. */
export interface RunRecord extends RecordedFacts {
  readonly plan: PlanSummary;
  readonly checker: Checker;
  /** Additional checkers, reported after the main one. */
  readonly besides?: readonly Checker[];
  /** The signatures and kinds of the violations behind which the checks look for others. */
  readonly knownViolations?: readonly string[] | undefined;
  readonly isPartial: boolean;
  /** Compute only the verdict, and skip finding out which weaker guarantees still hold. */
  readonly verdictOnly?: boolean;
  /** Absent if the system has no `status`. */
  readonly statusLines?: readonly StatusLine[] | undefined;
  /** Absent if the run has no directory. */
  readonly leaderLines?: readonly LeaderLine[] | undefined;
  /** Absent if no message of Raft was seen. */
  readonly raftFindings?: RaftFindings | undefined;
  /** Absent if the store wrote none. */
  readonly assertions?: readonly Assertion[] | undefined;
  /** Absent if the environment saw no messages. */
  readonly messageCounts?: readonly MessageCount[] | undefined;
}

export interface CheckedRun extends RunRecord, Pick<JudgedRun, 'timeline'> {
  readonly budget: Budget;
}

/** `earlier` is what the checks before it in the list have said. A check that does not apply returns no items. */
export type Check = (run: CheckedRun, earlier: Required<Outcome>) => Outcome | Promise<Outcome>;
