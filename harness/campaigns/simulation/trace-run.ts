// Reruns a simulated store in order to save a trace of its system calls.

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readSimulationFacts } from '../../environments/simulator/launch.ts';
import { readSimulatedTest } from '../../plan/config/test-of-run.ts';
import { planConfig } from '../../plan/plan-config.ts';
import { saveCalls } from './saved-calls.ts';
import { simulateStore } from './simulate-store.ts';

/** Resolves to whether the rerun was identical. Only then is its trace saved. */
export async function traceRun(directory: string, signal: AbortSignal): Promise<boolean> {
  const before = await readSimulationFacts(directory);
  if (before === undefined || signal.aborted) return false;
  const { plan } = await planConfig((await readSimulatedTest(directory)).config);
  const place = await mkdtemp(join(tmpdir(), 'faultline-trace-'));
  const trace = join(place, 'calls.txt');
  try {
    const { facts } = await simulateStore({
      trace,
      signal,
      out: place,
      plan: plan.summary,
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
