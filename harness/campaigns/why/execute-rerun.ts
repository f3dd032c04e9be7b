// Runs one variation of a test, and reads its outcome.

import { copyFile, mkdir, writeFile } from 'node:fs/promises';
import { join, relative } from 'node:path';
import { shortened, singleLine } from '../../../reports/text/safe-text.ts';
import type { TestPlan } from '../../controller/state/test-plan.ts';
import { traitsOf } from '../../core/environment-traits.ts';
import { EnvironmentError } from '../../core/errors.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import type { SavedConfig } from '../../plan/config/saved-config.ts';
import type { FaultRecording } from '../../plan/faults/fault-recording.ts';
import { faultFileText } from '../../plan/faults/recorded-faults.ts';
import { toConfirmedArgv } from '../../plan/flags/config-command.ts';
import type { TestRun } from '../../run-directory/finished-run.ts';
import type { EndedSimulation } from '../../simulator/launch.ts';
import { readCheckedRun } from '../runner/read-checked-run.ts';
import type { TestRunner } from '../runner/test-runner.ts';
import { simulateStore } from '../simulation/simulate-store.ts';
import { replayedFaultsFile } from '../simulation/store-of-run.ts';

export type Rerun =
  | { readonly outcome: 'violation'; readonly directory: string; readonly run: TestRun }
  | { readonly outcome: 'no violation'; readonly directory?: string }
  | { readonly outcome: 'canceled' }
  | { readonly outcome: 'error'; readonly reason: string };

export interface Variation {
  readonly config: SavedConfig;
  readonly script?: FaultRecording | undefined;
}

export interface RerunRequest extends Variation {
  readonly plan: TestPlan;
  readonly runner: TestRunner;
  /** The run's files go into the directory `name` in `out`. */
  readonly out: string;
  readonly name: string;
  /** A simulated store may reuse the controller of an earlier run. */
  readonly isWarm: boolean;
  readonly signal: AbortSignal;
}

/** Only a simulated store has `facts` and `wasWarm`. */
export interface Execution extends Pick<EndedSimulation, 'facts' | 'wasWarm'> {
  readonly rerun: Rerun;
  readonly elapsedMs: number;
}

type Untimed = Omit<Execution, 'elapsedMs'>;

export async function executeRerun(request: RerunRequest): Promise<Execution> {
  const { plan, script, out, name } = request;
  const began = performance.now();
  const faults = script && (await saveRecording(join(out, name), script));
  const scripted = { ...request, config: { ...request.config, ...(faults !== undefined && { faults }) } };
  const executed =
    plan.environment.simulatesController === true
      ? await simulate(scripted)
      : { rerun: await runInWorker(scripted) };
  // With its own copy, the run still replays after it has been moved.
  if (faults !== undefined && executed.rerun.outcome === 'violation')
    await copyFile(faults, join(executed.rerun.directory, replayedFaultsFile));
  return { ...executed, elapsedMs: performance.now() - began };
}

async function runInWorker({ plan, runner, config, out, name, signal }: RerunRequest): Promise<Rerun> {
  const { summary, environment } = plan;
  const test = {
    name,
    system: summary.system.name,
    environment: environment.name,
    words: toConfirmedArgv(config),
  };
  const { conclusion, sentence, folder } = await runner.run(test, out, signal);
  if (conclusion === 'harness-failure') return { outcome: 'error', reason: sentence };
  if (conclusion !== 'violation' || folder === undefined) return { outcome: 'no violation' };
  // An interrupted run does not replay. In real time no run does, so its violation still counts.
  if (signal.aborted && traitsOf(environment.name).isDeterministic) return { outcome: 'canceled' };
  return readRerun(join(out, folder));
}

/** A reused controller may be why a run has left no results, so that run is repeated with a new one. */
async function simulate(request: RerunRequest): Promise<Untimed> {
  const executed = await simulateOnce(request);
  const isComplete = executed.facts !== undefined && executed.rerun.outcome !== 'error';
  return isComplete || !request.isWarm || request.signal.aborted
    ? executed
    : simulateOnce({ ...request, isWarm: false });
}

/** Without a worker process or reports, a run costs little more than a fuzz trial. */
async function simulateOnce({ plan, config, out, name, isWarm, signal }: RerunRequest): Promise<Untimed> {
  let lastLine = 'the simulator recorded nothing';
  try {
    const { folder, exitCode, ...ended } = await simulateStore({
      plan: { name, seed: plan.summary.seed, config },
      out,
      directory: process.cwd(),
      isWarm,
      signal,
      onLine: (text) => {
        lastLine = text;
      },
    });
    if (folder === undefined) return { rerun: { outcome: 'error', reason: lastLine } };
    if (exitCode === exitCodes.valid)
      return { ...ended, rerun: { outcome: 'no violation', directory: folder } };
    if (signal.aborted) return { rerun: { outcome: 'canceled' } };
    return { ...ended, rerun: await readRerun(join(out, relative(out, folder))) };
  } catch (error) {
    if (error instanceof EnvironmentError) return { rerun: { outcome: 'error', reason: error.message } };
    throw error;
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
