// What the library's `run` does: a test in this process, or in the command line's if it needs the simulator.

import type { RunOptions } from './api/run.ts';
import { namesSystem, projectStore } from './campaigns/gate/project-store.ts';
import { executeTest, saveReports } from './campaigns/runner/execute-test.ts';
import type { TestPlan } from './controller/state/test-plan.ts';
import { defined } from './core/defined.ts';
import { EnvironmentError } from './core/errors.ts';
import { rememberStart } from './core/started-here.ts';
import { requireCurrentBuild } from './loaded-build.ts';
import { toSavedConfig } from './plan/config/saved-config.ts';
import type { TestConfig } from './plan/config/test-config.ts';
import { identityOf } from './plan/config/test-of-run.ts';
import { planConfig } from './plan/plan-config.ts';
import type { TestRun } from './run-directory/finished-run.ts';
import { linuxSimulator } from './simulator/provider.ts';
import { progress } from './terminal/progress.ts';

interface Finished {
  readonly run: TestRun;
  readonly folder: string;
}

/** Throws UsageError, or EnvironmentError in a checkout whose build was out of date. */
export async function runConfig(given: TestConfig, options: RunOptions): Promise<Finished> {
  await requireCurrentBuild();
  const system = namesSystem(given)
    ? undefined
    : await projectStore({ naming: (name) => `system: '${name}'` });
  const config = { ...given, ...defined({ system }) };
  const { plan, warnings } = await planConfig(config);
  const saved = toSavedConfig(config);
  // Allows `faultline why` and `keep` to run it again.
  if (saved !== undefined) rememberStart(['plan', identityOf(saved)]);
  if (plan.environment !== linuxSimulator) return runHere(config, plan, warnings, options);
  try {
    const { testInChild } = await import('./campaigns/simulation/test-in-child.ts');
    return await testInChild(config, plan, options);
  } catch (error) {
    if (!(error instanceof EnvironmentError)) throw error;
    // Like any environment that does not come up, this gives a run with a verdict and a report.
    return runHere(
      config,
      { ...plan, environment: { ...linuxSimulator, up: () => Promise.reject(error) } },
      [],
      options,
    );
  }
}

async function runHere(
  { verbose }: TestConfig,
  plan: TestPlan,
  warnings: readonly string[],
  options: RunOptions,
): Promise<Finished> {
  const display = verbose === true ? progress(plan.summary, process.stderr, true) : undefined;
  const observer = display === undefined ? options.observer : { ...display, ...options.observer };
  for (const warning of warnings) observer?.note?.(warning);
  const runOptions = { ...options, ...(observer && { observer }), hasUserCode: true };
  const { run, directory } = await executeTest(plan, runOptions, (finished) => {
    display?.end();
    return saveReports(finished, (text) => observer?.note?.(text));
  }).finally(() => display?.end());
  return { run, folder: directory.path };
}
