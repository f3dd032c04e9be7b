// How a run ended, and the verdict that follows from it.

import type { CheckResult } from '../../../checkers/checker.ts';
import type * as api from '../../api/run.ts';
import type { PlanSummary } from '../../facts/plan-summary.ts';

export interface Verdict extends api.Verdict {}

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
