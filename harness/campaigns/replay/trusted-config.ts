// The config of a saved run, for commands that run it again. The run directory may come from another machine.

import { traitsOf } from '../../core/environment-traits.ts';
import { refuseForeignPlan } from '../../plan/config/refuse-foreign-plan.ts';
import { type SavedConfig, without } from '../../plan/config/saved-config.ts';
import type { TestOfRun } from '../../plan/config/test-of-run.ts';
import { toArgv } from '../../plan/flags/config-command.ts';
import { settings } from '../../plan/settings/settings.ts';
import { refuseForeignStore } from '../simulation/store-of-run.ts';

/** `allowedSystem`: the adapter that the user named. Throws UsageError for a foreign run that names other code or hosts. */
export async function trustedConfig(
  directory: string,
  { config, identity }: TestOfRun,
  allowedSystem?: string,
): Promise<SavedConfig> {
  // Not the environment in the run's summary, which can differ from the one that would run.
  const { isDeterministic } = traitsOf(config.environment ?? settings.environment.default);
  // Recorded faults are data, and in a simulation they reach nothing outside it.
  let unchecked = isDeterministic ? without(config, 'faults') : config;
  if (isDeterministic && config.system !== undefined && allowedSystem === undefined) {
    await refuseForeignStore(directory, config.system);
    unchecked = without(unchecked, 'system');
  }
  await refuseForeignPlan({
    directory,
    plan: identity,
    commands: [toArgv(unchecked)],
    system: allowedSystem,
  });
  return config;
}
