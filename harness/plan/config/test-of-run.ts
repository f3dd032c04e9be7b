// The test that a saved run ran.

import { traitsOf } from '../../core/environment-traits.ts';
import { UsageError } from '../../core/errors.ts';
import type { PlanSummary } from '../../facts/plan-summary.ts';
import { readSavedPlan } from '../../run-directory/read-run.ts';
import { configFromArgv, splitCommand, toArgv } from '../flags/config-command.ts';
import { settings } from '../settings/settings.ts';
import { parseSavedConfig, type SavedConfig, without } from './saved-config.ts';

export interface TestOfRun {
  /** Untrusted: a run directory can come from another machine. */
  readonly config: SavedConfig;
  /** What `rememberStart` was given when the test ran. */
  readonly identity: readonly string[];
}

/** Identifies a test regardless of its seed. */
export function identityOf(config: SavedConfig): readonly string[] {
  return toArgv(without(config, 'seed'));
}

/** Throws UsageError for a run whose test was not saved, or is invalid. */
export function testOfRun(
  directory: string,
  plan: Pick<PlanSummary, 'config' | 'command' | 'seed'>,
): TestOfRun {
  const argv = splitCommand(plan.command);
  if (plan.config === undefined) refuseUnsavedTest(directory, argv, plan.seed);
  try {
    const config = plan.config === undefined ? configFromArgv(argv) : parseSavedConfig(plan.config);
    return { config, identity: identityOf(config) };
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    throw new UsageError(`${directory}: the test in its run.json is invalid: ${error.message}`, {
      cause: error,
    });
  }
}

/** Throws UsageError unless the run can be repeated exactly. */
export async function readSimulatedTest(directory: string): Promise<TestOfRun> {
  const plan = await readSavedPlan(directory);
  if (!traitsOf(plan.environment).isDeterministic)
    throw new UsageError(
      `${directory}: used --env ${plan.environment}, which is not deterministic; only --env sim can be replayed`,
    );
  const test = testOfRun(directory, plan);
  // In an edited run.json, the test can disagree with the summary.
  const { environment = settings.environment.default } = test.config;
  if (traitsOf(environment).isDeterministic) return test;
  throw new UsageError(`${directory}: its command has --env ${environment}; only --env sim can be replayed`);
}

function refuseUnsavedTest(directory: string, [name]: readonly string[], seed: number): void {
  if (name === undefined)
    throw new UsageError(
      `${directory}: was created through the library, with a test that could not be saved as data; rerun your program with seed ${seed}`,
    );
  if (name === 'fuzz' || name === 'replay')
    throw new UsageError(
      `${directory}: was created from a fuzz trial; pass the trial file from the corpus instead`,
    );
  if (name !== 'test')
    throw new UsageError(
      `${directory}: was not created by "faultline test", so it cannot be repeated; "faultline explain ${directory}" shows its violation`,
    );
}
