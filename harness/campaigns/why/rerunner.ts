// Runs variations of a test, and measures their cost in trials: multiples of the CPU time of the longest one,
// which is at most the original's.

import { existsSync } from 'node:fs';
import { copyFile, mkdir, readdir, rm, writeFile } from 'node:fs/promises';
import { join, relative, sep } from 'node:path';
import { shortened, singleLine } from '../../../reports/text/safe-text.ts';
import type { TestPlan } from '../../controller/state/test-plan.ts';
import { traitsOf } from '../../core/environment-traits.ts';
import { EnvironmentError } from '../../core/errors.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { treeCpuMs } from '../../core/process/cpu-time.ts';
import type { SavedConfig } from '../../plan/config/saved-config.ts';
import type { FaultRecording } from '../../plan/faults/fault-recording.ts';
import { faultFileText } from '../../plan/faults/recorded-faults.ts';
import { toConfirmedArgv } from '../../plan/flags/config-command.ts';
import type { TestRun } from '../../run-directory/finished-run.ts';
import { readCheckedRun } from '../runner/read-checked-run.ts';
import { TestRunner } from '../runner/test-runner.ts';
import { simulateStore } from '../simulation/simulate-store.ts';
import { replayedFaultsFile } from '../simulation/store-of-run.ts';

export type Rerun =
  | { readonly outcome: 'violation'; readonly directory: string; readonly run: TestRun }
  | { readonly outcome: 'no violation'; readonly directory?: string }
  | { readonly outcome: 'canceled' }
  | { readonly outcome: 'error'; readonly reason: string };

export interface RerunnerOptions {
  /** Each run gets a subdirectory. */
  readonly directory: string;
  readonly plan: TestPlan;
  readonly signal: AbortSignal;
  /** When the time budget ends, by `performance.now()`. */
  readonly deadline: number;
}

interface RunOptions {
  /** Keeps the directory even if the run has no violation. */
  readonly isKept?: boolean;
  readonly script?: FaultRecording | undefined;
  /** Cancels only this run. */
  readonly cancel?: AbortSignal;
}

/** Limits the number of runs if they cost almost nothing. */
const minTrialsPerRun = 0.2;

export class Rerunner implements AsyncDisposable {
  runs = 0;
  /** The runs that were not canceled. */
  finishedRuns = 0;
  readonly #options: RerunnerOptions;
  readonly #runner = new TestRunner();
  readonly #startCost = costMs();
  #trialCost: number | undefined;
  /** The cost in trials and the duration of a recent run. */
  #recent = { trials: 1, ms: 0 };
  #active = 0;
  #variants = 0;

  constructor(options: RerunnerOptions) {
    this.#options = options;
  }

  /** The cost of all runs so far. */
  get trials(): number {
    const measured = this.#trialCost === undefined ? 0 : (costMs() - this.#startCost) / this.#trialCost;
    return Math.max(measured, this.runs * minTrialsPerRun);
  }

  /** How many more runs fit into this total number of trials, and into the time budget. */
  runsLeft(maxTrials: number): number {
    const { plan, signal, deadline } = this.#options;
    if (signal.aborted) return 0;
    const byCpu = (maxTrials - this.trials) / Math.max(minTrialsPerRun, this.#recent.trials);
    // Time is left for the report, and for the two replays that collect a store's evidence.
    const reserved = plan.environment.simulatesController === true ? 3 : 1;
    return Math.min(byCpu, (deadline - performance.now()) / this.#recent.ms - reserved);
  }

  async run(config: SavedConfig, { isKept = false, script, cancel }: RunOptions = {}): Promise<Rerun> {
    const signal = cancel ? AbortSignal.any([this.#options.signal, cancel]) : this.#options.signal;
    if (signal.aborted) return { outcome: 'canceled' };
    const name = `run-${++this.runs}`;
    const [cost, began, runs] = [costMs(), performance.now(), this.runs];
    const others = this.#active++;
    try {
      const rerun = await (script
        ? this.#executeScript(config, name, script, signal)
        : this.#execute(config, name, signal));
      if (rerun.outcome === 'no violation' && !isKept) await this.#remove(name);
      if (rerun.outcome !== 'violation' && signal.aborted) return { outcome: 'canceled' };
      this.finishedRuns++;
      return rerun;
    } finally {
      this.#active--;
      const used = Math.max(1, costMs() - cost);
      if (others === 0 && runs === this.runs) {
        this.#trialCost = Math.max(this.#trialCost ?? 0, used);
        this.#recent = { trials: used / this.#trialCost, ms: performance.now() - began };
      }
    }
  }

  /** Resolves to a file for `--faults`, which several runs can share. */
  saveVariant(recording: FaultRecording): Promise<string> {
    return saveRecording(join(this.#options.directory, `variant-${++this.#variants}`), recording);
  }

  /** Deletes a run that is no longer needed. */
  discard(directory: string): Promise<void> {
    return this.#remove(this.#nameOf(directory));
  }

  async discardAllBut(directory: string): Promise<void> {
    for (const name of await readdir(this.#options.directory))
      if (name !== this.#nameOf(directory)) await this.#remove(name);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#runner[Symbol.asyncDispose]();
  }

  #nameOf(directory: string): string {
    return relative(this.#options.directory, directory).split(sep)[0] ?? '';
  }

  #remove(name: string): Promise<void> {
    return rm(join(this.#options.directory, name), { recursive: true, force: true });
  }

  async #executeScript(
    config: SavedConfig,
    name: string,
    script: FaultRecording,
    signal: AbortSignal,
  ): Promise<Rerun> {
    const faults = await saveRecording(join(this.#options.directory, name), script);
    const rerun = await this.#execute({ ...config, faults }, name, signal);
    // With its own copy, the run still replays after it has been moved.
    if (rerun.outcome === 'violation') await copyFile(faults, join(rerun.directory, replayedFaultsFile));
    return rerun;
  }

  async #execute(config: SavedConfig, name: string, signal: AbortSignal): Promise<Rerun> {
    const { directory: out, plan } = this.#options;
    const { summary, environment } = plan;
    if (environment.simulatesController !== true) {
      const test = {
        name,
        system: summary.system.name,
        environment: environment.name,
        words: toConfirmedArgv(config),
      };
      const { conclusion, sentence, folder } = await this.#runner.run(test, out, signal);
      if (conclusion === 'harness-failure') return { outcome: 'error', reason: sentence };
      if (conclusion !== 'violation' || folder === undefined) return { outcome: 'no violation' };
      // An interrupted run does not replay. In real time no run does, so its violation still counts.
      if (signal.aborted && traitsOf(environment.name).isDeterministic) return { outcome: 'canceled' };
      return readRerun(join(out, folder));
    }
    // Without a worker process or reports, a run costs little more than a fuzz trial.
    let lastLine = 'the simulator recorded nothing';
    try {
      const { folder, exitCode } = await simulateStore({
        plan: { name, seed: summary.seed, config },
        out,
        directory: process.cwd(),
        signal,
        onLine: (text) => {
          lastLine = text;
        },
      });
      if (folder === undefined) return { outcome: 'error', reason: lastLine };
      if (exitCode === exitCodes.valid) return { outcome: 'no violation', directory: folder };
      if (signal.aborted) return { outcome: 'canceled' };
      return await readRerun(join(out, relative(out, folder)));
    } catch (error) {
      if (error instanceof EnvironmentError) return { outcome: 'error', reason: error.message };
      throw error;
    }
  }
}

async function readRerun(directory: string): Promise<Rerun> {
  const run = await readCheckedRun(directory, { isOwnRun: true });
  const { conclusion, sentence } = run.verdict;
  if (conclusion === 'harness-failure') return { outcome: 'error', reason: sentence };
  return conclusion === 'violation'
    ? { outcome: 'violation', directory, run }
    : { outcome: 'no violation', directory };
}

/** Resolves to the file for `--faults`. */
export async function saveRecording(directory: string, recording: FaultRecording): Promise<string> {
  const file = join(directory, 'faults.json');
  await mkdir(directory, { recursive: true });
  await writeFile(file, faultFileText(recording));
  return file;
}

/** For a rerun that lacks the wanted violation. */
export function outcomeText(rerun: Rerun): string {
  if (rerun.outcome === 'error') return shortened(singleLine(rerun.reason), 160);
  return rerun.outcome === 'violation' ? 'only another violation' : 'no violation';
}

/** The CPU time of this process and its children, or the elapsed time where there is no /proc. */
function costMs(): number {
  return existsSync('/proc/self/stat') ? treeCpuMs(process.pid) : performance.now();
}
