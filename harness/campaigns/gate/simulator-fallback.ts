// Chooses a real-time environment for a gate's simulated findings and fuzzing, on machines that cannot run the simulator.

import { systemNamed } from '../../../cluster/systems/registry.ts';
import { defined } from '../../core/defined.ts';
import { traitsOf } from '../../core/environment-traits.ts';
import { whyNoSimulator } from '../../environments/simulator/launch.ts';
import { hasImage } from '../../plan/system-image.ts';
import { isSystemFile } from '../../plan/user-files/system-file.ts';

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
        reason,
      };
}
