// Resolves paths inside a results directory. The directory is untrusted: symlinks, or names such as `../..` in its data,
// could point outside it.

import { realpath } from 'node:fs/promises';
import { join, sep } from 'node:path';
import { UsageError } from '../core/errors.ts';

/** The real path; undefined if it does not exist or is outside. */
export async function realPathIn(directory: string, path: string): Promise<string | undefined> {
  const found = await Promise.all([realpath(directory), realpath(join(directory, path))]).catch(
    () => undefined,
  );
  if (found === undefined) return undefined;
  const [root, real] = found;
  return real.startsWith(root + sep) ? real : undefined;
}

/** Returns the path, even if the file does not exist. Throws UsageError if it points outside the directory. */
export async function fileInDirectory(directory: string, path: string): Promise<string> {
  const file = join(directory, path);
  const isThere = (await realpath(file).catch(() => undefined)) !== undefined;
  if (!isThere || (await realPathIn(directory, path)) !== undefined) return file;
  throw new UsageError(`${file}: points outside the directory ${directory}; copy the file there instead`);
}
