// Runs trials in the simulator for Linux binaries, each within a CPU limit.

import { join } from 'node:path';
import { durationText } from '../../../../checkers/time-text.ts';
import type { TestPlan } from '../../../controller/state/test-plan.ts';
import { EnvironmentError, UsageError } from '../../../core/errors.ts';
import { exitCodes } from '../../../core/exit-codes.ts';
import { nanosPerMs } from '../../../core/time/clock.ts';
import { usageMessageIn } from '../../runner/usage-message.ts';
import { CpuLimit } from '../../simulation/cpu-limit.ts';
import { keepRerun, type Rerun, rerunCold } from '../../simulation/reruns.ts';
import { areIdentical } from '../../simulation/run-difference.ts';
import { changeRun, type StoreSimulation } from '../../simulation/simulate-store.ts';
import { WarmRuns, type WarmSimulation } from '../../simulation/warm-runs.ts';
import { parseCoverage } from '../coverage/function-coverage.ts';
import type { FuzzPlan } from '../fuzz-plan.ts';
import type { TrialControl } from '../fuzz-target.ts';
import { firstStallCheckMs, overdueCpuFactor, probeCpuLimitMs, trialCpuLimitMs } from './cpu-limits.ts';
import { firstSeed, isOpeningSeed } from './opening/opening-tests.ts';
import type { TrialConfig } from './search-space.ts';
import { type Execution, type Repetition, type TrialExecutor, TrialStopped } from './store-trial.ts';
import { type Stop, TrialStop } from './trial-stop.ts';

/** Until a trial needs a cold rerun anyway, this many may go without one. */
const maxUncheckedTrials = 20;
/** By default, a check may take as long as its run, or this. A search that needs more rarely ends, and other trials find more. */
const minCheckMs = 30_000;

/** What a trial's run shares with its reruns. */
interface Circumstances {
  readonly simulation: StoreSimulation;
  readonly scratch: string;
  readonly control: TrialControl;
  readonly maxCpuMs: number;
  /** The CPU time at which to look for a stall that defers the trial. Infinite if none does. */
  readonly firstCheckMs: number;
}

interface Limited<Recorded> {
  readonly recorded: Recorded;
  readonly stopped: Stop | undefined;
  readonly usedMs: number;
  /** What the CPU limit has left. */
  readonly leftMs: number;
}

type TrialRun = Limited<Rerun & WarmSimulation>;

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
    control: TrialControl,
  ): Promise<Execution> {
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
      out: scratch,
      recordsCoverage: true,
      signal: control.signal,
      onActivity: control.observer?.onActivity,
      onLine(line: string): void {
        lastLine = line;
        usageMessage = usageMessageIn(line) ?? usageMessage;
      },
    };
    const firstCheckMs = control.deferral === 'on-stall' ? firstStallCheckMs(this.#finishedCpuMs) : Infinity;
    const circumstances = { simulation, scratch, control, maxCpuMs, firstCheckMs };
    const run = await withinLimits(circumstances, (limited) => this.#warm.simulate(scratch, limited));
    const { recorded, stopped, usedMs } = run;
    const { folder, exitCode } = recorded;
    if (exitCode === exitCodes.usage) throw new UsageError(usageMessage ?? lastLine);
    // The opening's trials are shorter than those that the limit is for.
    const isTypical = !isOpeningSeed(seed) || this.#finishedCpuMs.length === 0;
    if (stopped === undefined && isTypical) this.#finishedCpuMs.push(usedMs);
    if (folder === undefined && stopped !== undefined) throw new TrialStopped(stopped);
    if (folder === undefined)
      throw new EnvironmentError(lastLine || `the simulation exited with code ${exitCode}`);
    return this.#executionOf({ ...run, recorded: { ...recorded, folder } }, circumstances);
  }

  /** Without `circumstances`, the run is not repeated. */
  #executionOf(run: TrialRun, circumstances: Circumstances | undefined): Execution {
    const { recorded, stopped, usedMs, leftMs } = run;
    const { folder: directory, exitCode, facts, coverage, programs } = recorded;
    return {
      directory,
      isValid: exitCode === exitCodes.valid,
      isInvalid: exitCode === exitCodes.violation,
      digest: facts?.hash ?? '',
      simulatedMs: facts?.simulatedMs ?? 0,
      events: facts?.calls ?? 0,
      cpuLeftMs: Math.min(leftMs, this.#maxCpuMs ?? Math.max(minCheckMs, usedMs)),
      ...(facts && { checkpoints: facts.checkpoints }),
      ...(facts?.diskCalls && { diskCalls: facts.diskCalls }),
      ...(stopped === undefined ? programs && { programs } : { stopped }),
      ...(coverage !== undefined && { functions: parseCoverage(coverage) }),
      ...(circumstances && { repeat: (signatures) => this.#repeat(run, signatures, circumstances) }),
    };
  }

  async #repeat(
    run: TrialRun,
    signatures: readonly string[],
    circumstances: Circumstances,
  ): Promise<Repetition> {
    const { recorded } = run;
    const isNew = signatures.some((signature) => !this.#repeated.has(signature));
    const isWhole = recorded.facts?.signaled === false;
    const again = await (isNew && isWhole ? confirm : verify)(run, circumstances);
    const rerun = again.recorded;
    if (rerun === undefined) return {};
    // Only a reused controller explains a difference, so only then is the rerun repeated in turn.
    const isCold = recorded.wasWarm === undefined;
    const execution = this.#executionOf({ ...again, recorded: rerun }, isCold ? undefined : circumstances);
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

/** Repeats a new finding, whatever the limits. */
async function confirm(
  run: TrialRun,
  { simulation, scratch }: Circumstances,
): Promise<Limited<Rerun | undefined>> {
  const repetition = {
    ...simulation,
    out: join(scratch, 'again'),
    recordsCoverage: false,
    isRepetition: true,
  };
  return { ...run, recorded: await (run.recorded.rerun?.(simulation) ?? rerunCold(scratch, repetition)) };
}

/** Repeats any other run only if its reused controller calls for that. */
async function verify(run: TrialRun, circumstances: Circumstances): Promise<Limited<Rerun | undefined>> {
  const { rerun } = run.recorded;
  return rerun === undefined ? { ...run, recorded: undefined } : withinLimits(circumstances, rerun);
}

async function withinLimits<Recorded>(
  { simulation, control, maxCpuMs, firstCheckMs }: Circumstances,
  simulate: (simulation: StoreSimulation) => Promise<Recorded>,
): Promise<Limited<Recorded>> {
  using stop = new TrialStop(control);
  using limit = new CpuLimit(Math.min(firstCheckMs, maxCpuMs), async (limitMs) => {
    if (limitMs < maxCpuMs) {
      await stop.ifStuck(simulation.plan.seed === firstSeed);
      return stop.signal.aborted ? undefined : Math.min(2 * limitMs, maxCpuMs);
    }
    const reason = `stopped at the CPU limit of ${durationText(limitMs * nanosPerMs)}; raise it with --trial-cpu`;
    if (limitMs > maxCpuMs) stop.now(reason);
    else await stop.unlessOverdue(reason);
    return stop.signal.aborted ? undefined : overdueCpuFactor * maxCpuMs;
  });
  try {
    const recorded = await simulate({
      ...simulation,
      signal: stop.signal,
      onSpawn: limit.watch,
      onRunning: stop.follow,
    });
    const usedMs = limit.usedMs();
    return { recorded, stopped: stop.stopped, usedMs, leftMs: Math.max(maxCpuMs, limit.limitMs) - usedMs };
  } catch (error) {
    throw error instanceof EnvironmentError && stop.stopped ? new TrialStopped(stop.stopped) : error;
  }
}
