// Runs that can be compared line by line, and their reruns. A rerun that differs is kept beside its run, and never replaces it.

import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { copyDirectory } from '../../core/copy-directory.ts';
import { parseSavedConfig } from '../../plan/config/saved-config.ts';
import { firstDifference } from './run-difference.ts';
import { hasSavedCalls, saveCalls } from './saved-calls.ts';
import { secretMaskOf } from './secret-mask.ts';
import { type RecordedSimulation, type StoreSimulation, simulateStore } from './simulate-store.ts';

/** In a run directory: the rerun that differed from it. */
export const rerunDirectory = 'rerun';

export interface TracedSimulation extends RecordedSimulation {
  /** Saves its trace in its run directory. */
  readonly saveCalls: () => Promise<void>;
}

export interface Rerun extends TracedSimulation {
  readonly folder: string;
}

/** The trace is not masked, so it stays in the temporary directory `scratch` until it is saved. */
export async function simulateTraced(
  scratch: string,
  simulation: StoreSimulation,
): Promise<TracedSimulation> {
  const trace = join(scratch, `calls-${randomUUID()}.txt`);
  const recorded = await simulateStore({ ...simulation, trace });
  const { folder } = recorded;
  return {
    ...recorded,
    async saveCalls() {
      if (folder === undefined || hasSavedCalls(folder)) return;
      await saveCalls(trace, folder, await secretMaskOf(parseSavedConfig(simulation.plan.config)));
    },
  };
}

/** Undefined if it left no run. It never throws, because an error in a rerun must not hide the first run's violation. */
export async function rerunCold(scratch: string, simulation: StoreSimulation): Promise<Rerun | undefined> {
  if (simulation.signal.aborted) return undefined;
  const { onActivity, ...unobserved } = simulation;
  onActivity?.(() => 'repeating the run');
  const rerun = await simulateTraced(scratch, unobserved).catch(() => undefined);
  return rerun?.folder === undefined ? undefined : { ...rerun, folder: rerun.folder };
}

/** Copies a rerun that differed into the run's directory, and saves both traces. Returns the note that says so. */
export async function keepRerun(run: Rerun, rerun: Rerun): Promise<string> {
  await Promise.all([run.saveCalls(), rerun.saveCalls()]);
  await copyDirectory(rerun.folder, join(run.folder, rerunDirectory));
  const difference = await firstDifference(run.folder, rerun.folder);
  return `not reproducible: a rerun differed, and is saved in this run's directory as ${rerunDirectory}/. First difference: ${difference}`;
}
