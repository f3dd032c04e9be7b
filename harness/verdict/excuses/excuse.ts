// What a row of the table of excuses is, and the events that rows look at.

import type { Step } from '../../../checkers/actions/steps.ts';
import type { RemarkLevel } from '../../../checkers/remark.ts';
import type { NodeName } from '../../core/environment.ts';
import type { ExitCondition, RecordedExit } from '../../facts/recorded-facts.ts';
import type { EndFailure } from '../laps/end-failure.ts';
import type { JudgedRun } from '../record/judged-run.ts';

/** Nodes that do not serve after the last heal. Without nodes, it is a missed deadline of a system that does serve. */
export interface Outage {
  readonly nodes: readonly NodeName[];
  /** Only for a single node. */
  readonly conditions?: readonly ExitCondition[] | undefined;
  /** Only if no node accepts writes: those that no writer called. */
  readonly untried?: readonly NodeName[] | undefined;
  /** The node answers all calls in time, but some with an error. */
  readonly isPrompt?: boolean;
  /** The run did not wait for long enough. */
  readonly isCutShort?: boolean;
}

/** A call of an action or a property that ended without a result, or whose function never ended. */
export interface OpenCall {
  readonly step: Step;
  /** `hanging`: unlike a `running` function, it no longer does anything. */
  readonly ending: 'outage' | 'error' | 'running' | 'hanging';
  /** What its node had not yet recovered from, such as `kill` or `the start`. */
  readonly disturbance?: string | undefined;
  /** A later call of the step passed on the same node. */
  readonly passedLater?: boolean;
}

/** Returns why the event is excused, as a clause that fits after "because". */
export type Rule<Event> = (event: Event, run: JudgedRun) => string | false | undefined;

/** Describes an excuse for users, in reports and in `faultline list excuses`. */
export interface ExcuseText {
  readonly what: string;
  readonly nodes: string;
  readonly howLong: string;
  /** Why a correct system may do that. */
  readonly why: string;
}

export interface Excuse {
  readonly id: string;
  readonly level: RemarkLevel;
  readonly text: ExcuseText;
  /** `valid`, the default: the run can pass. `unknown`: it cannot, but a campaign's other trials can make up for it, so it is only for bad luck and for what the user has declared. `stall`: they cannot. */
  readonly effect?: 'valid' | 'unknown' | 'stall';
  readonly exit?: Rule<RecordedExit>;
  readonly outage?: Rule<Outage>;
  readonly openCall?: Rule<OpenCall>;
  readonly endFailure?: Rule<EndFailure>;
}

/** Why one event is no violation, and what that means for its run. */
export interface Ruling extends Required<Pick<Excuse, 'id' | 'level' | 'effect'>> {
  readonly reason: string;
}

export function has(event: Pick<Outage, 'conditions'>, ...wanted: readonly ExitCondition[]): boolean {
  return wanted.some((each) => event.conditions?.includes(each));
}
