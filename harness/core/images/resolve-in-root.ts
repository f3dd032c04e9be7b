// Resolves paths in an unpacked image.

import { readlinkSync } from 'node:fs';
import { join } from 'node:path';

/** Linux's limit. */
const maxLinks = 40;

/**
 * The path on this machine that a process with the root directory `root` would reach. It is always inside `root`, and contains no
 * symbolic links below it. The file does not have to exist. Throws if the links form a loop.
 */
export function resolveInRoot(root: string, path: string): string {
  const resolved: string[] = [];
  const pending = path.split('/').reverse();
  let links = 0;
  for (let name = pending.pop(); name !== undefined; name = pending.pop()) {
    if (name === '..') resolved.pop();
    if (name === '' || name === '.' || name === '..') continue;
    const target = linkTarget(join(root, ...resolved, name));
    if (target === undefined) {
      resolved.push(name);
      continue;
    }
    if (++links > maxLinks) throw new Error(`${path} has too many levels of symbolic links`);
    if (target.startsWith('/')) resolved.length = 0;
    pending.push(...target.split('/').reverse());
  }
  return join(root, ...resolved);
}

function linkTarget(path: string): string | undefined {
  try {
    return readlinkSync(path);
  } catch (error) {
    if (['EINVAL', 'ENOENT', 'ENOTDIR'].includes((error as NodeJS.ErrnoException).code ?? ''))
      return undefined;
    throw error;
  }
}
