// The disk space that a running node's files use.

import { lstatSync, readdirSync } from 'node:fs';
import { join } from 'node:path';

const blockBytes = 512;

/** In bytes, without the holes of sparse files. */
export function diskUsage(path: string): number {
  try {
    const stats = lstatSync(path);
    if (!stats.isDirectory()) return Math.min(stats.size, stats.blocks * blockBytes);
    return readdirSync(path).reduce((sum, name) => sum + diskUsage(join(path, name)), 0);
  } catch {
    // The file was deleted during the walk, or is unreadable.
    return 0;
  }
}
