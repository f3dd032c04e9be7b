// Runs variations of a test, and measures their cost in trials: multiples of the cost of the longest one, which is at most
// the original's.

import { existsSync } from 'node:fs';
import { readdir, rm } from 'node:fs/promises';
import { join, relative, sep } from 'node:path';
import type { TestPlan } from '../../controller/state/test-plan.ts';
import { treeCpuMs } from '../../core/process/cpu-time.ts';
import { jobsForAllCores } from '../../core/workers/job-count.ts';
import type { SavedConfig } from '../../plan/config/saved-config.ts';
import type { FaultRecording } from '../../plan/faults/fault-recording.ts';
import { originalLink } from '../../run-directory/parent-page.ts';
import { stopWarmSimulators } from '../../simulator/warm-simulators.ts';
import { TestRunner } from '../runner/test-runner.ts';
import { type Execution, executeRerun, type Rerun, saveRecording, type Variation } from './execute-rerun.ts';
import { RunsAhead } from './runs-ahead.ts';

export interface RerunnerOptions {
  /** Each run gets a subdirectory. */
  readonly directory: string;
  readonly plan: TestPlan;
  readonly signal: AbortSignal;
  /** When the time budget ends, by `performance.now()`. */
  readonly deadline: number;
}

interface RunOptions extends Pick<Variation, 'script'> {
  /** Keeps the directory even if the run has no violation. */
  readonly isKept?: boolean;
  /** Cancels only this run. */
  readonly cancel?: AbortSignal;
  /** A simulated store may reuse a controller. The caller must then confirm its result with `repeatsCold`. */
  readonly isWarm?: boolean;
  /** The runs that are likely to follow. For a simulated store they start now, and count only once they are asked for. */
  readonly upcoming?: ((count: number) => Promise<readonly Variation[]>) | undefined;
}

interface WarmRun extends Variation {
  readonly name: string;
  readonly calls: number;
  readonly courseHash: string;
}

/** Limits the number of runs if they cost almost nothing. */
const minTrialsPerRun = 0.2;
/** The further ahead a run is, the less likely the search is to ask for it. */
const maxRunsAhead = 3;

export class Rerunner implements AsyncDisposable {
  runs = 0;
  /** The runs that were not canceled. */
  finishedRuns = 0;
  readonly #options: RerunnerOptions;
  readonly #isSimulatedStore: boolean;
  readonly #runner = new TestRunner();
  readonly #ahead = new RunsAhead<Execution>();
  /** The runs whose controller had made other runs before. */
  #warmRuns: WarmRun[] = [];
  #systemCalls = 0;
  #startCost: number;
  #trialCost: number | undefined;
  /** The cost in trials and the duration of a recent run. */
  #recent = { trials: 1, ms: 0 };
  #active = 0;
  #variants = 0;

  constructor(options: RerunnerOptions) {
    this.#options = options;
    this.#isSimulatedStore = options.plan.environment.simulatesController === true;
    this.#startCost = this.#cost();
  }

  /** The cost of all runs so far. */
  get trials(): number {
    const measured = this.#trialCost === undefined ? 0 : (this.#cost() - this.#startCost) / this.#trialCost;
    return Math.max(measured, this.runs * minTrialsPerRun);
  }

  /** How many more runs fit into this total number of trials, and into the time budget. */
  runsLeft(maxTrials: number): number {
    const { signal, deadline } = this.#options;
    if (signal.aborted) return 0;
    const byCost = (maxTrials - this.trials) / Math.max(minTrialsPerRun, this.#recent.trials);
    // Time is left for the report, and for the two replays that collect a store's evidence.
    const reserved = this.#isSimulatedStore ? 3 : 1;
    return Math.min(byCost, (deadline - performance.now()) / this.#recent.ms - reserved);
  }

  async run(config: SavedConfig, options: RunOptions = {}): Promise<Rerun> {
    const { isKept = false, script, cancel } = options;
    const signal = this.#signalWith(cancel);
    if (signal.aborted) return { outcome: 'canceled' };
    const [number, cost] = [++this.runs, this.#cost()];
    const name = runName(number);
    const others = this.#active++;
    const { rerun, elapsedMs, facts, wasWarm } = await this.#takeOrExecute(
      number,
      { config, script },
      options,
    ).finally(() => this.#active--);
    this.#systemCalls += facts?.calls ?? 0;
    if (others === 0 && number === this.runs) {
      const used = Math.max(1, this.#cost() - cost);
      this.#trialCost = Math.max(this.#trialCost ?? 0, used);
      this.#recent = { trials: used / this.#trialCost, ms: elapsedMs };
    }
    if (rerun.outcome === 'no violation' && !isKept) await this.#remove(name);
    if (rerun.outcome !== 'violation' && signal.aborted) return { outcome: 'canceled' };
    if (wasWarm === true && facts?.signaled === false)
      this.#warmRuns.push({ config, script, name, calls: facts.calls, courseHash: facts.courseHash });
    this.finishedRuns++;
    return rerun;
  }

  /**
   * An adapter can keep state between the runs of a reused controller, so one such run is repeated with a new controller: the one in
   * `directory`, or else the cheapest. Resolves to false if the two differ.
   */
  async repeatsCold(directory: string, signal: AbortSignal): Promise<boolean> {
    await stopWarmSimulators();
    const warm =
      this.#warmRuns.find(({ name }) => name === this.#nameOf(directory)) ??
      this.#warmRuns.toSorted((a, b) => a.calls - b.calls)[0];
    if (warm === undefined || signal.aborted) return true;
    const name = `${warm.name}-cold`;
    const { facts } = await this.#execute(name, warm, false, signal);
    await this.#remove(name);
    return signal.aborted || facts?.courseHash === warm.courseHash;
  }

  /** Deletes all runs, and forgets their cost. */
  async reset(): Promise<void> {
    await this.discardAllBut(this.#options.directory);
    this.runs = 0;
    this.finishedRuns = 0;
    this.#warmRuns = [];
    this.#startCost = this.#cost();
    this.#trialCost = undefined;
    this.#recent = { ...this.#recent, trials: 1 };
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
    await this.#ahead.discard();
    for (const name of await readdir(this.#options.directory))
      if (name !== this.#nameOf(directory) && name !== originalLink) await this.#remove(name);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#ahead.discard();
    await stopWarmSimulators();
    await this.#runner[Symbol.asyncDispose]();
  }

  /** A run that was started ahead has the name that it would have had anyway, so nothing depends on the number of cores. */
  async #takeOrExecute(number: number, variation: Variation, options: RunOptions): Promise<Execution> {
    const { isWarm = false, upcoming, cancel } = options;
    const keyOf = (name: string, { config, script }: Variation): string =>
      JSON.stringify([name, config, script]);
    const taken = await this.#ahead.take(keyOf(runName(number), variation));
    if (taken !== undefined) return taken;
    const idleCores = this.#isSimulatedStore ? Math.min(jobsForAllCores() - 1, maxRunsAhead) : 0;
    const following = idleCores > 0 && upcoming !== undefined ? await upcoming(idleCores) : [];
    const execution = this.#execute(runName(number), variation, isWarm, this.#signalWith(cancel));
    for (const [index, next] of following.entries()) {
      const name = runName(number + 1 + index);
      this.#ahead.start(
        keyOf(name, next),
        (unwanted) => this.#execute(name, next, isWarm, this.#signalWith(unwanted)),
        () => this.#remove(name),
      );
    }
    return execution;
  }

  #execute(
    name: string,
    { config, script }: Variation,
    isWarm: boolean,
    signal: AbortSignal,
  ): Promise<Execution> {
    const { directory: out, plan } = this.#options;
    return executeRerun({ config, script, plan, runner: this.#runner, out, name, isWarm, signal });
  }

  #signalWith(cancel: AbortSignal | undefined): AbortSignal {
    return cancel ? AbortSignal.any([this.#options.signal, cancel]) : this.#options.signal;
  }

  /**
   * A simulated store's cost is its system calls, which do not depend on the machine. Otherwise it is the CPU time of this process
   * and its children, or the elapsed time where there is no /proc.
   */
  #cost(): number {
    if (this.#isSimulatedStore) return this.#systemCalls;
    return existsSync('/proc/self/stat') ? treeCpuMs(process.pid) : performance.now();
  }

  #nameOf(directory: string): string {
    return relative(this.#options.directory, directory).split(sep)[0] ?? '';
  }

  #remove(name: string): Promise<void> {
    return rm(join(this.#options.directory, name), { recursive: true, force: true });
  }
}

function runName(number: number): string {
  return `run-${number}`;
}
