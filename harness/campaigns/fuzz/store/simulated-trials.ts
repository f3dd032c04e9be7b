// Runs trials in the simulator for Linux binaries, each within a CPU limit.

import { join } from 'node:path';
import { EnvironmentError, UsageError } from '../../../core/errors.ts';
import { formatDurationMs } from '../../../plan/flags/duration.ts';
import { exitCodes } from '../../../run/exit-codes.ts';
import type { TestPlan } from '../../../run/test-plan.ts';
import { usageMessageIn } from '../../runner/usage-message.ts';
import { CpuLimit } from '../../simulation/cpu-limit.ts';
import { keepRerun, type Rerun, rerunCold } from '../../simulation/reruns.ts';
import { areIdentical } from '../../simulation/run-difference.ts';
import { changeRun } from '../../simulation/simulate-store.ts';
import { WarmRuns, type WarmSimulation } from '../../simulation/warm-runs.ts';
import { parseCoverage } from '../coverage/function-coverage.ts';
import type { FuzzPlan } from '../fuzz-plan.ts';
import { overdueCpuFactor, probeCpuLimitMs, trialCpuLimitMs } from './cpu-limits.ts';
import { firstSeed, isOpeningSeed } from './opening/opening-tests.ts';
import type { TrialConfig } from './search-space.ts';
import {
  type Execution,
  type Repetition,
  type TrialExecutor,
  type TrialLimits,
  TrialStopped,
  timeWasUp,
} from './store-trial.ts';

/** Until a trial needs a cold rerun anyway, this many may go without one. */
const maxUncheckedTrials = 20;
/** By default, a check may take as long as its run, or this. A search that needs more rarely ends, and other trials find more. */
const minCheckMs = 30_000;

/** What a trial's run shares with its reruns. */
interface Circumstances extends Pick<Execution, 'stopped'> {
  readonly cpuLeftMs: number;
  /** Makes the cold rerun that a reused controller calls for, if it does. */
  readonly verify?: () => Promise<Rerun | undefined>;
  /** Absent if there must be no further rerun. */
  readonly runAgain?: () => Promise<Rerun | undefined>;
}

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

  async run(
    { seed }: TrialConfig,
    plan: TestPlan,
    scratch: string,
    { signal, deadline, isExtended }: TrialLimits,
  ): Promise<Execution> {
    const ordinaryCpuMs =
      this.#maxCpuMs ??
      (seed === firstSeed
        ? probeCpuLimitMs(this.#campaignMs)
        : trialCpuLimitMs(this.#finishedCpuMs, plan.summary.timeLimitMs));
    const maxCpuMs = ordinaryCpuMs * (isExtended ? overdueCpuFactor : 1);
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
    using limit = new CpuLimit(maxCpuMs);
    const limits = AbortSignal.any([limit.signal, ...(deadline ? [deadline.signal] : [])]);
    const whyStopped = (): string =>
      limit.signal.aborted
        ? `stopped at the CPU limit of ${formatDurationMs(maxCpuMs)}; raise it with --trial-cpu`
        : timeWasUp;
    const recorded = await this.#warm
      .simulate(scratch, {
        ...simulation,
        out: scratch,
        recordsCoverage: true,
        signal: AbortSignal.any([signal, limits]),
        onSpawn: limit.watch,
      })
      .catch((error: unknown) => {
        throw error instanceof EnvironmentError && deadline?.signal.aborted
          ? new TrialStopped(whyStopped())
          : error;
      });
    const { folder, exitCode } = recorded;
    if (exitCode === exitCodes.usage) throw new UsageError(usageMessage ?? lastLine);
    const isOverLimit = limits.aborted;
    const usedMs = limit.usedMs();
    // The opening's trials are shorter than those that the limit is for.
    const isTypical = !isOpeningSeed(seed) || this.#finishedCpuMs.length === 0;
    if (!isOverLimit && isTypical) this.#finishedCpuMs.push(usedMs);
    const stopped = whyStopped();
    if (folder === undefined && isOverLimit) throw new TrialStopped(stopped);
    if (folder === undefined)
      throw new EnvironmentError(lastLine || `the simulation exited with code ${exitCode}`);
    const again = { ...simulation, signal, out: join(scratch, 'again'), isRepetition: true };
    return this.#executionOf(
      { ...recorded, folder },
      {
        verify: async () => recorded.rerun?.({ ...simulation, signal, out: scratch, recordsCoverage: true }),
        cpuLeftMs: Math.min(maxCpuMs - usedMs, this.#maxCpuMs ?? Math.max(minCheckMs, usedMs)),
        ...(isOverLimit && { stopped }),
        ...(!limit.signal.aborted && { runAgain: () => rerunCold(scratch, again) }),
      },
    );
  }

  #executionOf(recorded: Rerun & WarmSimulation, circumstances: Circumstances): Execution {
    const { folder: directory, exitCode, facts, coverage, programs } = recorded;
    const { cpuLeftMs, stopped } = circumstances;
    return {
      directory,
      isValid: exitCode === exitCodes.valid,
      isInvalid: exitCode === exitCodes.violation,
      digest: facts?.hash ?? '',
      simulatedMs: facts?.simulatedMs ?? 0,
      events: facts?.calls ?? 0,
      cpuLeftMs,
      ...(facts && { checkpoints: facts.checkpoints }),
      ...(facts?.diskCalls && { diskCalls: facts.diskCalls }),
      ...(stopped === undefined ? programs && { programs } : { stopped }),
      ...(coverage !== undefined && { functions: parseCoverage(coverage) }),
      repeat: (signatures) => this.#repeat(recorded, signatures, circumstances),
    };
  }

  async #repeat(
    recorded: Rerun & WarmSimulation,
    signatures: readonly string[],
    { verify, runAgain, ...limits }: Circumstances,
  ): Promise<Repetition> {
    const isNew = signatures.some((signature) => !this.#repeated.has(signature));
    const isWhole = recorded.facts?.signaled === false;
    const rerun = (await verify?.()) ?? (isNew && isWhole ? await runAgain?.() : undefined);
    if (rerun === undefined) return {};
    // Only a reused controller explains a difference, so only then is the rerun repeated in turn.
    const isCold = recorded.wasWarm === undefined;
    const execution = this.#executionOf(rerun, { ...limits, ...(!isCold && runAgain && { runAgain }) });
    if (!isWhole || rerun.facts?.signaled !== false) return { rerun: execution };
    if (await areIdentical(recorded.folder, rerun.folder)) {
      await recorded.saveCalls();
      for (const signature of signatures) this.#repeated.add(signature);
      return { repeats: true };
    }
    if (rerun.facts.courseHash !== recorded.facts?.courseHash) this.#warm.distrust();
    const note = await keepRerun(recorded, rerun);
    changeRun(recorded.folder, ({ notes = [] }) => ({ notes: [...notes, note], mayNotRepeat: true }));
    return { repeats: false, rerun: execution };
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#warm[Symbol.asyncDispose]();
  }
}
