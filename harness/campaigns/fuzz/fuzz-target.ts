// What a campaign needs from the system that it fuzzes: the built-in register, or any store.

import type { UncheckedItem } from '../../../checkers/unchecked-item.ts';
import type { Activity } from '../../terminal/activity-file.ts';
import type { FunctionCoverage } from './coverage/function-coverage.ts';
import type { SystemTiming } from './system-timing.ts';
import type { CampaignPlan, TrialLine } from './trial-line.ts';

export interface FuzzTarget extends AsyncDisposable {
  /** The system's name. */
  readonly system: string;
  /** The name of the container image that the nodes run, unless each machine builds it. */
  readonly image?: string;
  /** What its Compose project takes from the shell. */
  readonly variables?: Readonly<Record<string, string>>;
  readonly space: CampaignPlan['space'];
  /** The faults and targets that the user named, in Faultline's spelling. */
  readonly nemesis?: readonly string[];
  /** Faults outside its space that a trial may have nevertheless. */
  readonly undrawnFaults?: readonly string[];
  /** An upper bound for the trials of the opening and the corpus. */
  countExtraTrials(): Promise<number>;
  /** What was left out of the search, and why. May grow while trials run. */
  readonly notes: readonly string[];
  /** It may grow while the campaign runs. */
  readonly omissions?: readonly UncheckedItem[];
  /** Measures the system, if its trials depend on that. Called once. */
  start(signal: AbortSignal, say: (text: string) => void, observe: ObserveTrial): Promise<TrialSource>;
}

export interface TrialSource {
  readonly timing?: SystemTiming;
  /** The trial that measured the system, if it counts. It has ended, so its first `run` resolves at once, and must be called. */
  readonly first?: PlannedTrial;
  /** This shard's trials of the opening that have not run yet. */
  readonly opening?: readonly PlannedTrial[];
  /** The faults and targets that the user named, and that no trial of the opening has, and what a gate requires of its campaign. */
  readonly unopened?: readonly string[];
  /** The system did not start for the trial that was to measure it. */
  readonly didNotStart?: boolean;
  /** Whether the trials so far show that none can be valid. */
  readonly isNeverValid?: () => boolean;
  /** The trials in the corpus. */
  readonly corpus: readonly PlannedTrial[];
  draw(seed: number): PlannedTrial;
}

export interface PlannedTrial {
  readonly seed: number;
  /** All that was drawn, such as `nemesis=kill`. Trials with the same seed and features are the same test. */
  readonly features: readonly string[];
  /** The names of the opening's parts that it runs. */
  readonly opening?: readonly string[];
  /** Its faults, with and without their targets. */
  readonly faults?: readonly string[];
  /** For how long its clients are expected to run. */
  readonly lengthMs?: number;
  /** Asked when its turn has come. Absent: it always is. */
  readonly isNeeded?: () => boolean;
  /** Several trials run at once. */
  run(control: TrialControl): Promise<FinishedTrial>;
}

/**
 * `on-stall`: the trial should stop if its nodes spin while it waits for them, and run again after the opening. `settling`: this is that
 * second run, which counts as overdue from its start.
 */
export type Deferral = 'on-stall' | 'settling';

export interface TrialControl {
  /** Stops the trial at once. */
  readonly signal: AbortSignal;
  /** The end of the campaign's time. It cuts off the trial, unless that is overdue. */
  readonly deadline?: AbortSignal | undefined;
  readonly observer?: TrialObserver | undefined;
  /** Absent if the trial must run to its verdict. */
  readonly deferral?: Deferral | undefined;
}

export interface TrialObserver {
  /** Gets a line whose violations will count, before any rerun. It may get them again. */
  readonly onChecked: (line: TrialLine) => void;
  readonly onActivity: (activity: Activity) => void;
  /** Called if the trial continues beyond a limit. */
  readonly onOverdue: () => void;
}

export type TrialIdentity = Pick<PlannedTrial, 'seed' | 'opening'>;

/** Call it when a trial starts, and dispose of the result when it ends. */
export type ObserveTrial = (trial: TrialIdentity) => TrialObserver & Disposable;

export interface TrialResult {
  readonly line: TrialLine;
  /** Which of the store's functions ran. Only the simulator measures it. */
  readonly functions?: FunctionCoverage;
  /** For how long no write had been acknowledged when it was stopped. Absent unless that is longer than an ordinary failover. */
  readonly stalledMs?: number;
  /** Resolves to the path in the corpus. Absent if there is nothing to save. */
  readonly addToCorpus?: () => Promise<string>;
  /** Writes the run and its reports to a new directory. Absent if the trial left no run. */
  readonly saveRun?: (directory: string) => Promise<void>;
}

/** Holds the temporary files of the trial and of its reruns until it is disposed of. */
export interface FinishedTrial extends TrialResult, AsyncDisposable {
  /** Later runs of the same test that ended differently. Each counts as a trial of its own. */
  readonly reruns?: readonly TrialResult[];
  /** It was stopped in a stall, without a new violation. It does not count, and must run again. */
  readonly isDeferred?: boolean;
}
