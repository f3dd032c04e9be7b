// Runs recorded faults several times, because a rerun in real time or with another seed may miss the violation by chance.

import pMap from 'p-map';
import { makeLiveChecker } from '../../../../checkers/online/make-live-checker.ts';
import { traitsOf } from '../../../core/environment-traits.ts';
import type { PlanSummary } from '../../../facts/plan-summary.ts';
import type { SavedConfig } from '../../../plan/config/saved-config.ts';
import type { FaultRecording } from '../../../plan/faults/fault-recording.ts';
import { toConfirmedArgv } from '../../../plan/flags/config-command.ts';
import type { TestRun } from '../../../run-directory/finished-run.ts';
import { seedOfRound } from '../../gate/repeated-test.ts';
import { defaultJobs } from '../../runner/test-runner.ts';
import { outcomeText, type Rerun, saveRecording } from '../execute-rerun.ts';
import type { Failure } from '../minimize-run.ts';
import type { Rerunner } from '../rerunner.ts';
import { sizeOf } from '../run-size.ts';
import type { Schedule } from '../schedule.ts';

/** The maximum number of runs of a schedule to reproduce the violation. */
export const defaultTries = 3;

export interface RetryOptions {
  readonly rerunner: Pick<Rerunner, 'run'>;
  readonly plan: PlanSummary;
  /** Whether an invalid run has the violation. */
  readonly hasViolation: (run: TestRun) => boolean;
}

/** A schedule, as a test runs it. */
export interface Variant {
  readonly schedule: Schedule;
  readonly recording: FaultRecording;
  /** The test without its seed. Unless it is a scenario, its `faults` is a file with the recording, whose path is a part of a simulated run. */
  readonly config: SavedConfig;
}

export interface FailingVariant extends Variant, Failure {
  readonly directory: string;
  readonly run: TestRun;
}

export interface Rounds {
  readonly tries: number;
  /** Stop once this many runs reproduce the violation. Default: run all tries. */
  readonly enough?: number;
  /** Stop once more than this many runs fail to reproduce it. Default: run all tries. */
  readonly maxMisses?: number;
  /** The seed for every try. If absent, each simulated try gets a different seed. */
  readonly seed?: number;
  /** Stop each run at its first violation, if the workload supports online checking. */
  readonly failFast?: boolean;
}

export interface Tried {
  /** The first run with the violation. */
  readonly failure: FailingVariant | undefined;
  /** Of the `runs` that were not canceled, `times` had the violation, and the rest are `misses`. */
  readonly runs: number;
  readonly times: number;
  readonly misses: readonly Rerun[];
}

export async function retry(variant: Variant, rounds: Rounds, options: RetryOptions): Promise<Tried> {
  const { tries, enough = tries, maxMisses = tries, failFast = false } = rounds;
  const { rerunner, plan, hasViolation } = options;
  const canEndEarly = plan.checker !== undefined && makeLiveChecker(plan.checker) !== undefined;
  const config = { ...variant.config, ...(failFast && canEndEarly && { failFast }) };
  const suffices = new AbortController();
  const runOptions = { isKept: true, cancel: suffices.signal };
  const misses: Rerun[] = [];
  let failure: FailingVariant | undefined;
  let times = 0;
  const runRound = async (round: number): Promise<void> => {
    const seed = rounds.seed ?? seedOfRound(plan, round, true);
    const rerun = await rerunner.run({ ...config, seed }, runOptions);
    if (rerun.outcome === 'canceled') return;
    if (rerun.outcome === 'violation' && hasViolation(rerun.run)) {
      const { directory, run } = rerun;
      failure ??= { ...variant, directory, run, size: sizeOf(run.history) };
      times++;
    } else misses.push(rerun);
    if (times >= enough || misses.length > maxMisses) suffices.abort();
  };
  const roundNumbers = Array.from({ length: tries }, (_, round) => round);
  await pMap(roundNumbers, runRound, { concurrency: countJobs(plan.environment) });
  return { failure, runs: times + misses.length, times, misses };
}

/** How many runs execute concurrently. Local runs mostly wait, whereas others may share a cluster. */
function countJobs(environment: string): number {
  const { hasVirtualTime, runsLocally } = traitsOf(environment);
  if (hasVirtualTime) return defaultJobs(environment);
  return runsLocally ? 3 : 1;
}

/** Says why no run had the violation. */
export function describeMisses(misses: readonly Rerun[]): string {
  const notable =
    misses.find(({ outcome }) => outcome === 'error') ??
    misses.find(({ outcome }) => outcome === 'violation');
  return notable === undefined ? 'not reproduced' : outcomeText(notable);
}

/** Resolves to the arguments that repeat the run. Saves its faults in `directory` if they need a file. */
export async function prepareRepeat(failure: FailingVariant, directory: string): Promise<readonly string[]> {
  const { environment, seed, scenario } = failure.run.plan;
  // In the simulator, a different command line produces a different run, so suggest a replay.
  if (traitsOf(environment).isDeterministic) return ['replay', failure.directory];
  const faults = scenario === undefined && { faults: await saveRecording(directory, failure.recording) };
  return [...toConfirmedArgv({ ...failure.config, ...faults }), '--seed', String(seed)];
}
