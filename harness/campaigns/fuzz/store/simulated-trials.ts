// Runs trials in the simulator for Linux binaries, each within a CPU limit.

import { join } from 'node:path';
import { EnvironmentError, UsageError } from '../../../core/errors.ts';
import { formatDurationMs } from '../../../plan/flags/duration.ts';
import { exitCodes } from '../../../run/exit-codes.ts';
import type { TestPlan } from '../../../run/test-plan.ts';
import { usageMessageIn } from '../../runner/usage-message.ts';
import { CpuLimit } from '../../simulation/cpu-limit.ts';
import { saveCalls } from '../../simulation/saved-calls.ts';
import { simulateStore } from '../../simulation/simulate-store.ts';
import { WarmRuns } from '../../simulation/warm-runs.ts';
import { parseCoverage } from '../coverage/function-coverage.ts';
import type { FuzzPlan } from '../fuzz-plan.ts';
import { probeCpuLimitMs, trialCpuLimitMs } from './cpu-limits.ts';
import { firstSeed, isOpeningSeed } from './opening/opening-tests.ts';
import type { TrialConfig } from './search-space.ts';
import { type Execution, type TrialExecutor, TrialStopped } from './store-trial.ts';

/** Until a trial needs a cold rerun anyway, this many may go without one. */
const maxUncheckedTrials = 20;
/** By default, a check may take as long as its run, or this. A search that needs more rarely ends, and other trials find more. */
const minCheckMs = 30_000;

export class SimulatedTrials implements TrialExecutor {
  readonly #maxCpuMs: number | undefined;
  readonly #campaignMs: number;
  readonly #warm = new WarmRuns(maxUncheckedTrials);
  readonly #finishedCpuMs: number[] = [];
  /** The signatures that have been reproduced. A rerun costs a trial, so each gets only one. */
  readonly #repeated = new Set<string>();

  /** Without `maxCpuMs`, the limit follows the cost of the trials so far. */
  constructor({ maxCpuMs, timeLimitMs }: Pick<FuzzPlan, 'maxCpuMs' | 'timeLimitMs'>) {
    this.#maxCpuMs = maxCpuMs;
    this.#campaignMs = timeLimitMs;
  }

  async run({ seed }: TrialConfig, plan: TestPlan, scratch: string, signal: AbortSignal): Promise<Execution> {
    const maxCpuMs =
      this.#maxCpuMs ??
      (seed === firstSeed
        ? probeCpuLimitMs(this.#campaignMs)
        : trialCpuLimitMs(this.#finishedCpuMs, plan.summary.timeLimitMs));
    let lastLine = '';
    let usageMessage: string | undefined;
    const simulation = {
      plan: plan.summary,
      directory: process.cwd(),
      onLine(line: string): void {
        lastLine = line;
        usageMessage = usageMessageIn(line) ?? usageMessage;
      },
    };
    const trace = join(scratch, 'calls.txt');
    using limit = new CpuLimit(maxCpuMs);
    const {
      folder: directory,
      exitCode,
      facts,
      coverage,
      isRepeated,
      wasWarm,
      programs,
    } = await this.#warm.simulate({
      ...simulation,
      out: scratch,
      trace,
      recordsCoverage: true,
      signal: AbortSignal.any([signal, limit.signal]),
      onSpawn: limit.watch,
    });
    if (exitCode === exitCodes.usage) throw new UsageError(usageMessage ?? lastLine);
    const isOverLimit = limit.signal.aborted;
    const usedMs = limit.usedMs();
    // The opening's trials are shorter than those that the limit is for.
    const isTypical = !isOpeningSeed(seed) || this.#finishedCpuMs.length === 0;
    if (!isOverLimit && isTypical) this.#finishedCpuMs.push(usedMs);
    const stopped = `stopped at the CPU limit of ${formatDurationMs(maxCpuMs)}; raise it with --trial-cpu`;
    if (directory === undefined && isOverLimit) throw new TrialStopped(stopped);
    if (directory === undefined)
      throw new EnvironmentError(lastLine || `the simulation exited with code ${exitCode}`);
    const repeat = async (signatures: readonly string[]): Promise<boolean | undefined> => {
      if (isOverLimit || signal.aborted || facts === undefined) return undefined;
      if (signatures.every((signature) => this.#repeated.has(signature))) return undefined;
      if (isRepeated !== true) {
        // An error in the rerun must not hide the violation.
        const again = await simulateStore({
          ...simulation,
          signal,
          out: join(scratch, 'again'),
          isRepetition: true,
          trace,
        }).catch(() => undefined);
        if (signal.aborted || again === undefined) return undefined;
        if (again.facts?.hash !== facts.hash) {
          this.#warm.distrust();
          return false;
        }
      }
      await saveCalls(trace, directory);
      for (const signature of signatures) this.#repeated.add(signature);
      return true;
    };
    return {
      directory,
      isValid: exitCode === exitCodes.valid,
      digest: facts?.hash ?? '',
      simulatedMs: facts?.simulatedMs ?? 0,
      events: facts?.calls ?? 0,
      cpuLeftMs: Math.min(maxCpuMs - usedMs, this.#maxCpuMs ?? Math.max(minCheckMs, usedMs)),
      ...(facts && { checkpoints: facts.checkpoints }),
      ...(facts?.diskCalls && { diskCalls: facts.diskCalls }),
      ...(isOverLimit ? { stopped } : programs && { programs }),
      ...(coverage !== undefined && { functions: parseCoverage(coverage) }),
      repeat,
      sharesController: wasWarm !== undefined,
    };
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#warm[Symbol.asyncDispose]();
  }
}
