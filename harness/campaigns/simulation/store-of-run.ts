// Finds the files of a saved run on this machine, which may be in another directory or on another machine. The run directory is
// untrusted, so its adapter is loaded only if the user names it, or has already run it here.

import { existsSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, normalize, relative, resolve } from 'node:path';
import { defined } from '../../core/defined.ts';
import { UsageError } from '../../core/errors.ts';
import { shellWords } from '../../core/process/shell-words.ts';
import { rememberStart, wasStartedHere } from '../../core/started-here.ts';
import type { SavedConfig } from '../../plan/config/saved-config.ts';
import { isSystemFile } from '../../plan/user-files/system-file.ts';
import { useRecordedSetup } from '../../simulator/recorded-setup.ts';
import { readSimulationFacts } from '../../simulator/simulation-facts.ts';

/** In the directory of a simulated run with `--faults`: a copy of the recording. */
export const replayedFaultsFile = 'replayed-faults.json';

export function rememberStore(file: string): void {
  rememberStart(['simulated store', resolve(file)]);
}

export function rememberImage(image: string): void {
  rememberStart(['simulated image', image]);
}

/** Whether a simulation on this machine has had this value of `--image`. */
export function isKnownImage(image: string | undefined): boolean {
  return image !== undefined && wasStartedHere(['simulated image', image]);
}

/** The adapter of a simulated run, if it has already run on this machine. Throws UsageError, with what to type. */
export async function knownAdapter(runDirectory: string, system: string): Promise<string> {
  const recorded = (await readSimulationFacts(runDirectory))?.directory;
  const directory = typeof recorded === 'string' ? recorded : '.';
  const known = [resolve(directory, system), resolve(system)].find(
    (file) => existsSync(file) && wasStartedHere(['simulated store', file]),
  );
  if (known !== undefined) return known === resolve(system) ? system : pathFrom('.', known);
  const remedy = existsSync(system)
    ? `to run it, add ${shellWords(['--system', system])}`
    : `name your copy of ${basename(system)} with --system FILE`;
  throw new UsageError(
    `${runDirectory}: its adapter ${system} has never been run on this machine, so it is not loaded automatically; ${remedy}`,
  );
}

/** The test with this adapter. A workload file that was beside the recorded adapter is taken from beside this one. */
export function withAdapter(config: SavedConfig, adapter: string): SavedConfig {
  const { workload } = config;
  const moves = hasSiblingWorkload(config) && adapter !== config.system;
  return {
    ...config,
    system: adapter,
    ...(moves && { workload: pathFrom('.', join(dirname(adapter), basename(workload))) }),
  };
}

export function hasSiblingWorkload({ system, workload }: SavedConfig): boolean {
  return (
    isSystemFile(system) && isSystemFile(workload) && resolve(dirname(workload)) === resolve(dirname(system))
  );
}

/**
 * Makes later simulations use the run's PATH and working directory, and returns `local` with the run's own copy of its
 * faults. `recorded` is the run's test, and `local` the same test with the files on this machine.
 */
export async function adoptRun(
  runDirectory: string,
  recorded: SavedConfig,
  local: SavedConfig,
): Promise<SavedConfig> {
  const { path, images } = (await readSimulationFacts(runDirectory)) ?? {};
  const directory = workingDirectoryOf(recorded.system, local.system);
  const imageIds = Array.isArray(images) ? images.map((image) => String(Object(image).id)) : undefined;
  useRecordedSetup(defined({ path: typeof path === 'string' ? path : undefined, directory, imageIds }));
  const faults = join(runDirectory, replayedFaultsFile);
  return local.faults !== undefined && existsSync(faults) ? { ...local, faults } : local;
}

/** The directory from which the recorded, relative path leads to the adapter; undefined if there is none. */
function workingDirectoryOf(recorded: string | undefined, adapter: string | undefined): string | undefined {
  if (!isSystemFile(recorded) || adapter === undefined || isAbsolute(recorded)) return undefined;
  const directory = resolve(adapter, ...normalize(recorded).split('/').fill('..'));
  return resolve(directory, recorded) === resolve(adapter) ? directory : undefined;
}

/** A relative path that cannot be mistaken for a name. */
export function pathFrom(directory: string, file: string): string {
  const path = relative(directory, file);
  return path.startsWith('../') ? path : `./${path}`;
}
