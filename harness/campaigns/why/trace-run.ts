// Reruns a simulated store in order to save a trace of its system calls.

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { readSimulationFacts } from '../../environments/simulator/launch.ts';
import { parseSavedConfig, type SavedConfig } from '../../plan/config/saved-config.ts';
import { readSavedPlan } from '../../run/run-directory/read-run.ts';
import { configFromHere } from '../gate/system-from-here.ts';
import { saveCalls } from '../simulation/saved-calls.ts';
import { simulateStore } from '../simulation/simulate-store.ts';

/** `directory` must be a run that this command made. Resolves to whether the rerun was identical. Only then is its trace saved. */
export async function traceRun(directory: string, signal: AbortSignal): Promise<boolean> {
  const before = await readSimulationFacts(directory);
  if (before === undefined || signal.aborted) return false;
  const saved = await readSavedPlan(directory);
  const plan = { ...saved, config: seenFromHere(parseSavedConfig(saved.config), before.directory ?? '.') };
  const place = await mkdtemp(join(tmpdir(), 'faultline-trace-'));
  const trace = join(place, 'calls.txt');
  try {
    const { facts } = await simulateStore({
      trace,
      signal,
      out: place,
      plan,
      directory: process.cwd(),
      onLine: () => {},
    });
    const isSame = facts?.hash === before.hash;
    if (isSame) await saveCalls(trace, directory);
    return isSame;
  } finally {
    await rm(place, { recursive: true, force: true });
  }
}

/** A run from another directory is repeated there, so the paths in its config are relative to that directory. */
function seenFromHere(config: SavedConfig, directory: string): SavedConfig {
  const { faults } = config;
  return {
    ...configFromHere(config, directory),
    ...(faults !== undefined && { faults: resolve(directory, faults) }),
  };
}
