// What simulated nodes see of the directories that are private to each node.

import { existsSync } from 'node:fs';
import { EnvironmentError } from '../../core/errors.ts';

const foldersOfMachines = ['/tmp', '/dev/shm', '/run'];

/**
 * Keeps a whole project visible, since its files refer to each other: for `/tmp/project/stores/mine`, that is
 * `/tmp/project`.
 */
export function keptFolders(folders: readonly string[]): readonly string[] {
  const kept = folders.flatMap((folder) =>
    foldersOfMachines
      .filter((own) => folder.startsWith(`${own}/`))
      .map((own) => `${own}/${folder.slice(own.length + 1).split('/')[0]}`),
  );
  return [...new Set(kept)].filter(existsSync);
}

export function refuseLostProgram(path = ''): void {
  const own = foldersOfMachines.find((folder) => path.startsWith(`${folder}/`));
  if (own !== undefined && !existsSync(path))
    throw new EnvironmentError(
      `cannot start ${path}: no such file; under ${own}, simulated nodes can see only the adapter's project and the directories on the PATH`,
    );
}

export function refuseLostFile(file: string, folder: string): void {
  if (foldersOfMachines.includes(folder))
    throw new EnvironmentError(
      `${file} is directly in ${folder}, but each simulated node has its own ${folder}; move the file to a subdirectory, such as ${folder}/my-store`,
    );
}
