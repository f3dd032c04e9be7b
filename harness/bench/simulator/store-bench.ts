// Measures how many fuzz trials of a store the simulator runs per minute of CPU time, here or in another built checkout.

import { readFileSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { SavedConfig } from '../../plan/config/saved-config.ts';
import { systemOfConfig } from '../../plan/system-image.ts';

/** A typical trial. It names every timing, so that two checkouts with different defaults run the same trial. */
const trial = {
  environment: 'sim',
  nemesis: ['partition'],
  shortestWaitMs: 10,
  nemesisIntervalMs: 3_000,
  timeLimitMs: 20_000,
  warmUpMs: 500,
  rate: 80,
  opTimeoutMs: 500,
} as const satisfies Partial<SavedConfig>;

/** Includes the start of the warm controller, but not the one cold run with which a campaign verifies it. */
export async function trialsPerCpuMinute(dist: string, system: string, trials: number): Promise<number> {
  const fileOf = (path: string): string => join(dist, 'harness', `${path}.js`);
  const load = <Module>(path: string): Promise<Module> => import(pathToFileURL(fileOf(path)).href);
  const { planConfig } = await load<typeof import('../../plan/plan-config.ts')>('plan/plan-config');
  const { simulateStore } = await load<typeof import('../../campaigns/simulation/simulate-store.ts')>(
    'campaigns/simulation/simulate-store',
  );
  const { stopWarmSimulators } =
    await load<typeof import('../../simulator/warm-simulators.ts')>('simulator/warm-simulators');
  // The adapter may build its store when it is loaded.
  const { objects = {}, roles } = (await systemOfConfig({ system })) ?? {};
  const workload =
    Object.keys(objects).find((name) => name === 'register') ?? Object.keys(objects)[0] ?? 'register';
  const config = { ...trial, system, workload, ...(roles === undefined && { nodes: 3 }) };
  await planConfig(config);
  const out = await mkdtemp(join(tmpdir(), 'faultline-bench-'));
  const beforeMs = cpuMs();
  try {
    for (let seed = 1; seed <= trials; seed++) {
      const { plan } = await planConfig({ ...config, seed });
      const { exitCode, facts } = await simulateStore({
        plan: plan.summary,
        out,
        directory: process.cwd(),
        isWarm: true,
        signal: new AbortController().signal,
        onLine: () => {},
      });
      if ((facts?.simulatedMs ?? 0) < trial.timeLimitMs)
        throw new Error(`seed ${seed} of ${system} ended early, with exit code ${exitCode}`);
    }
  } finally {
    await stopWarmSimulators();
    await rm(out, { recursive: true, force: true });
  }
  return (60_000 * trials) / (cpuMs() - beforeMs);
}

/** The CPU time of this process and of its children that have exited; see proc(5). */
function cpuMs(): number {
  const stat = readFileSync('/proc/self/stat', 'utf8');
  const ticks = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return 10 * ticks.slice(11, 15).reduce((sum, field) => sum + Number(field), 0);
}
