// Resolves the adapter that a simulated run names. The run directory is untrusted, so the adapter is loaded only if it has
// already been run on this machine.

import { resolve } from 'node:path';
import { UsageError } from '../../core/errors.ts';
import { rememberStart, wasStartedHere } from '../../core/started-here.ts';
import { readSimulationFacts } from '../../environments/simulator/launch.ts';
import { isSystemFile } from '../../plan/user-files/system-file.ts';

export function rememberStore(file: string): void {
  rememberStart(['simulated store', resolve(file)]);
}

/** `system` is a file or a name. Throws UsageError, with what to type. */
export async function refuseForeignStore(runDirectory: string, system: string): Promise<void> {
  if (!isSystemFile(system)) return;
  const { directory = process.cwd() } = (await readSimulationFacts(runDirectory)) ?? {};
  if (!wasStartedHere(['simulated store', resolve(directory, system)]))
    throw new UsageError(
      `${runDirectory}: its adapter ${system} has never been run on this machine, so it is not loaded automatically; run the test yourself: faultline test … --system ${system}`,
    );
  // Paths and their lengths are a part of the run.
  if (resolve(directory) !== process.cwd())
    throw new UsageError(`${runDirectory}: was recorded in another directory; first run: cd ${directory}`);
}
