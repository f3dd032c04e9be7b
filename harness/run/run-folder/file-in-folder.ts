// Files that a folder of results contains. The folder can come from elsewhere: its links, and names such as `../..` in its data, may lead
// out of it.

import { realpath } from 'node:fs/promises';
import { join, sep } from 'node:path';
import { UsageError } from '../../core/errors.ts';

/** The real path; undefined if it does not exist or is outside. */
export async function realPathIn(folder: string, path: string): Promise<string | undefined> {
  const found = await Promise.all([realpath(folder), realpath(join(folder, path))]).catch(() => undefined);
  if (found === undefined) return undefined;
  const [root, real] = found;
  return real.startsWith(root + sep) ? real : undefined;
}

/** The path, also if nothing is there. Throws UsageError if it leads out of the folder. */
export async function fileInFolder(folder: string, path: string): Promise<string> {
  const file = join(folder, path);
  const isThere = (await realpath(file).catch(() => undefined)) !== undefined;
  if (!isThere || (await realPathIn(folder, path)) !== undefined) return file;
  throw new UsageError(`${file}: points outside the directory ${folder}; copy the file there instead`);
}
