// Reruns a test with different faults and fewer clients.

import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { makeLiveChecker } from '../../../checkers/online/make-live-checker.ts';
import { traitsOf } from '../../core/environment-traits.ts';
import type { PlanSummary } from '../../facts/plan-summary.ts';
import type { SavedConfig } from '../../plan/config/saved-config.ts';
import type { FaultRecording } from '../../plan/faults/fault-recording.ts';
import { faultFileText } from '../../plan/faults/recorded-faults.ts';
import { toConfirmedArgv } from '../../plan/flags/config-command.ts';
import { seedOfRound, testCaseWithSeed } from '../gate/repeated-test.ts';
import type { RunOutcome } from '../runner/attempt.ts';
import { defaultJobs, TestRunner } from '../runner/test-runner.ts';

/** What is repeated: the faults with their timing, and the settings that differ from the run's. */
export interface Variant {
  readonly recording: FaultRecording;
  readonly overrides: Partial<SavedConfig>;
}

export interface Shown extends Pick<RunOutcome, 'sentence' | 'reason'> {
  /** The run directory. */
  readonly directory: string;
  readonly seed: number;
}

interface Tried {
  /** The runs with the violation. */
  readonly shown: readonly Shown[];
  readonly runs: number;
  /** Why a run had no verdict, if any run lacked one. */
  readonly failure: string | undefined;
  /** A run that had only other violations. */
  readonly other: RunOutcome | undefined;
}

export interface TrialRunsOptions {
  /** The directory of all trials. */
  readonly directory: string;
  /** The test without its faults and seed. */
  readonly config: SavedConfig;
  readonly plan: PlanSummary;
  /** Whether an invalid run has the violation. */
  readonly hasViolation: (outcome: RunOutcome, directory: string) => boolean | Promise<boolean>;
  readonly signal: AbortSignal;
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

const faultFile = 'faults.json';

/** How many runs execute concurrently. Local runs mostly wait, whereas others may share a cluster. */
function jobsIn(environment: string): number {
  const { hasVirtualTime, runsLocally } = traitsOf(environment);
  if (hasVirtualTime) return defaultJobs(environment);
  return runsLocally ? 3 : 1;
}

export class TrialRuns implements AsyncDisposable {
  readonly #runner = new TestRunner();
  readonly #options: TrialRunsOptions;
  /**
   * Each variant keeps its name and thus its command line. Otherwise the same seed would produce a different simulated run.
   */
  readonly #names = new Map<Variant, string>();
  runs = 0;

  constructor(options: TrialRunsOptions) {
    this.#options = options;
  }

  async run(variant: Variant, rounds: Rounds): Promise<Tried> {
    const { tries, enough = tries, maxMisses = tries, seed, failFast = false } = rounds;
    const { directory, plan, hasViolation, signal } = this.#options;
    const name = this.#names.get(variant) ?? `variant-${this.#names.size + 1}`;
    this.#names.set(variant, name);
    const canEndEarly = plan.checker !== undefined && makeLiveChecker(plan.checker) !== undefined;
    const argv = [
      ...(await this.commandOf(variant, name)),
      ...(failFast && canEndEarly ? ['--fail-fast'] : []),
    ];
    const shown: Shown[] = [];
    // Cancels the remaining runs once there are enough results.
    const suffices = new AbortController();
    const end = AbortSignal.any([signal, suffices.signal]);
    let runs = 0;
    let next = 0;
    let failure: string | undefined;
    let other: RunOutcome | undefined;
    const work = async (place: string): Promise<void> => {
      while (next < tries && !end.aborted) {
        const own = seed ?? seedOfRound(plan, next, true);
        next++;
        const testCase = testCaseWithSeed(place, argv, plan, own);
        const attempt = await this.#runner.run(testCase, directory, end);
        // A canceled run counts only if it found a violation.
        if (end.aborted && attempt.conclusion !== 'violation') return;
        runs++;
        if (attempt.conclusion === 'harness-failure') failure = attempt.sentence;
        if (attempt.conclusion === 'violation' && attempt.folder !== undefined) {
          const folder = join(directory, attempt.folder);
          if (await hasViolation(attempt, folder)) shown.push({ ...attempt, directory: folder, seed: own });
          else other = attempt;
        }
        if (shown.length >= enough || runs - shown.length > maxMisses) suffices.abort();
      }
    };
    const jobs = Math.min(tries, jobsIn(plan.environment));
    await Promise.all(Array.from({ length: jobs }, (_, job) => work(`${name}-${job + 1}`)));
    this.runs += runs;
    return { shown, runs, failure, other };
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#runner[Symbol.asyncDispose]();
  }

  /** Without faults and seed. */
  configOf({ overrides }: Variant): SavedConfig {
    return { ...this.#options.config, ...overrides };
  }

  /** Without a seed. */
  async commandOf(variant: Variant, name: string): Promise<readonly string[]> {
    const { directory } = this.#options;
    const file = join(directory, name, faultFile);
    await mkdir(join(directory, name), { recursive: true });
    await writeFile(file, faultFileText(variant.recording));
    return toConfirmedArgv({ ...this.configOf(variant), faults: file });
  }
}
