// The config of a saved run, for commands that run it again. The run directory may come from another machine.

import type { ComposeRecord } from '../../../../docker/compose/compose-record.ts';
import { traitsOf } from '../../../core/environment-traits.ts';
import { UsageError } from '../../../core/errors.ts';
import type { System } from '../../../core/system.ts';
import { refuseForeignPlan } from '../../../plan/config/refuse-foreign-plan.ts';
import { type SavedConfig, without } from '../../../plan/config/saved-config.ts';
import type { TestOfRun } from '../../../plan/config/test-of-run.ts';
import { toArgv } from '../../../plan/flags/config-command.ts';
import { settings } from '../../../plan/settings/settings.ts';
import { systemOfConfig } from '../../../plan/system-image.ts';
import {
  adoptComposeVariables,
  describeProjectChanges,
  readComposeRecord,
} from '../../../plan/user-files/compose-file.ts';
import { isSystemFile } from '../../../plan/user-files/system-file.ts';
import {
  adoptRun,
  hasSiblingWorkload,
  isKnownImage,
  knownAdapter,
  withAdapter,
} from '../../simulation/store-of-run.ts';

/**
 * The run's test with the files of this machine. `allowedSystem` is the adapter that the user named, which replaces the
 * recorded one. For a simulated run, later simulations of this process get the run's PATH and working directory. Throws
 * UsageError for a foreign run that names other code or hosts.
 */
export async function trustedConfig(
  directory: string,
  test: TestOfRun,
  allowedSystem?: string,
): Promise<SavedConfig> {
  const { config, identity } = test;
  // Not the environment in the run's summary, which can differ from the one that would run.
  const { isDeterministic } = traitsOf(config.environment ?? settings.environment.default);
  const adapter = await adapterOf(directory, config.system, allowedSystem, isDeterministic);
  // Recorded faults are data, and in a simulation they reach nothing outside it.
  let unchecked = isDeterministic ? without(config, 'faults') : config;
  if (isDeterministic && isKnownImage(config.image)) unchecked = without(unchecked, 'image');
  if (adapter !== undefined) {
    unchecked = without(unchecked, 'system');
    if (allowedSystem !== undefined && hasSiblingWorkload(config))
      unchecked = { ...unchecked, workload: 'file' };
  }
  await refuseForeignPlan({ directory, plan: identity, commands: [toArgv(unchecked)], system: undefined });
  const local = adapter === undefined ? config : withAdapter(config, adapter);
  const note = adoptComposeVariables(directory);
  if (note !== undefined) process.stderr.write(`${note}\n`);
  const trusted = isDeterministic ? await adoptRun(directory, config, local) : local;
  // Planning reports a system that cannot be loaded.
  const system = await systemOfConfig(trusted).catch(() => undefined);
  noteProjectChanges(directory, system);
  return trusted;
}

/** A run does not save its Compose project, so it is repeated with the current one. */
function noteProjectChanges(directory: string, system: System | undefined): void {
  const recorded = readComposeRecord(directory);
  if (recorded === undefined) return;
  const changes = describeProjectChanges(recorded, system?.compose?.record as ComposeRecord | undefined);
  if (changes !== undefined)
    process.stderr.write(`The Compose project has changed since the run: ${changes}\n`);
}

/** The adapter file that may be loaded; undefined if the run has none, or if its whole test must have run here before. */
async function adapterOf(
  directory: string,
  recorded: string | undefined,
  allowed: string | undefined,
  isDeterministic: boolean,
): Promise<string | undefined> {
  if (allowed === undefined)
    return isDeterministic && isSystemFile(recorded) ? knownAdapter(directory, recorded) : undefined;
  if (isSystemFile(recorded) && isSystemFile(allowed)) return allowed;
  if (allowed === recorded) return undefined;
  const tested = isSystemFile(recorded) ? `the adapter ${recorded}` : (recorded ?? 'no adapter');
  const remedy = isSystemFile(recorded) ? 'name your copy of that file' : 'remove --system';
  throw new UsageError(`--system ${allowed}: ${directory} tested ${tested}; ${remedy}`);
}
