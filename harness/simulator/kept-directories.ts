// What simulated nodes see of the directories that are private to each node.

import { existsSync } from 'node:fs';
import { EnvironmentError } from '../core/errors.ts';

const directoriesOfMachines = ['/tmp', '/dev/shm', '/run'];

/** Whether each node has its own, empty copy of this directory. */
export function isPrivateDirectory(directory: string): boolean {
  return directoriesOfMachines.includes(directory);
}

/**
 * Keeps a whole project visible, since its files refer to each other: for `/tmp/project/stores/mine`, that is
 * `/tmp/project`.
 */
export function keptDirectories(directories: readonly string[]): readonly string[] {
  const kept = directories.flatMap((directory) =>
    directoriesOfMachines
      .filter((own) => directory.startsWith(`${own}/`))
      .map((own) => `${own}/${directory.slice(own.length + 1).split('/')[0]}`),
  );
  return [...new Set(kept)].filter(existsSync);
}

export function rejectLostProcess(path = ''): void {
  const own = directoriesOfMachines.find((directory) => path.startsWith(`${directory}/`));
  if (own !== undefined && !existsSync(path))
    throw new EnvironmentError(
      `cannot start ${path}: no such file; under ${own}, simulated nodes can see only the adapter's project and the directories on the PATH`,
    );
}

export function refuseLostFile(file: string, directory: string): void {
  if (isPrivateDirectory(directory))
    throw new EnvironmentError(
      `${file} is directly in ${directory}, but each simulated node has its own ${directory}; move the file to a subdirectory, such as ${directory}/my-store`,
    );
}
