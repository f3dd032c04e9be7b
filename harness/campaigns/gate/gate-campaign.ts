// The fuzz campaign of a gate: its directory, its environment and its command.

import { join } from 'node:path';
import { systemNamed } from '../../../cluster/systems/registry.ts';
import { defined } from '../../core/defined.ts';
import { traitsOf } from '../../core/environment-traits.ts';
import { whyNoSimulator } from '../../environments/simulator/launch.ts';
import { flagsToArgv } from '../../plan/flags/flag-values.ts';
import { hasImage } from '../../plan/system-image.ts';
import { isSystemFile } from '../../plan/user-files/system-file.ts';
import { campaignKind } from '../fuzz/campaign-directory.ts';
import { defaultCorpus, type FuzzOptions } from '../fuzz/fuzz-plan.ts';

export function campaignDirectoryOf(gateDirectory: string): string {
  return join(gateDirectory, campaignKind);
}

/** The real-time environment that replaces the simulator on this machine, and why; undefined if the system can be simulated. */
export async function simulatorFallback(
  system: string | undefined,
  environment = 'sim',
  image?: string,
): Promise<{ readonly environment: string; readonly reason: string } | undefined> {
  if (
    system === undefined ||
    !traitsOf(environment).isDeterministic ||
    systemNamed(system)?.isBuiltIn === true
  )
    return undefined;
  const runsImage = await hasImage(defined({ system, image }));
  const reason = await whyNoSimulator({ runsImage });
  // Bundled third-party systems need a machine for each node.
  return reason === undefined
    ? undefined
    : {
        environment: isSystemFile(system) && !runsImage ? 'local' : 'docker',
        reason: reason.split('; ')[0] ?? reason,
      };
}

/** The command that runs the campaign alone, without `faultline`. */
export function campaignArgv({ corpus, ...options }: FuzzOptions): readonly string[] {
  return [
    'fuzz',
    ...flagsToArgv(defined({ ...options, corpus: corpus === defaultCorpus ? undefined : corpus })),
  ];
}

/** The options that name code or directories, as the arguments of a test, to check a gate from another machine. */
export function externalArgv({
  workload = 'register',
  system,
  corpus,
  ...options
}: FuzzOptions): readonly string[] {
  const [, ...flags] = campaignArgv({
    system,
    corpus,
    image: options.image,
    'base-image': options['base-image'],
  });
  return ['test', workload, ...flags];
}
