// Looks for the `.proto` files of a project.

import { type Dirent, readdirSync, readFileSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { holdsResults } from '../../../core/images/mounted-files.ts';

export interface Search {
  /** Absolute and sorted. */
  readonly paths: readonly string[];
  readonly isComplete: boolean;
}

const skippedNames = new Set(['node_modules', 'site-packages', '__pycache__', 'target']);
export const maxFileBytes = 64 * 1024 * 1024;

/** Skips hidden directories, installed packages, Faultline's results, and links to directories. */
export function searchProtoFiles(roots: readonly string[], maxEntries = 200_000): Search {
  const directories = new Set(roots.map((root) => resolve(root)));
  const paths: string[] = [];
  let entryCount = 0;
  for (const directory of directories) {
    for (const entry of entriesOf(directory)) {
      if (++entryCount > maxEntries) return { paths: [], isComplete: false };
      if (entry.name.startsWith('.') || skippedNames.has(entry.name)) continue;
      const path = join(directory, entry.name);
      if (entry.isDirectory() && !holdsResults(path)) directories.add(path);
      else if (entry.name.endsWith('.proto')) paths.push(path);
    }
  }
  return { paths: paths.sort(), isComplete: true };
}

function entriesOf(directory: string): readonly Dirent[] {
  try {
    return readdirSync(directory, { withFileTypes: true });
  } catch {
    return [];
  }
}

/** Undefined unless it is a readable file of a plausible size. */
export function readProtoText(path: string): string | undefined {
  try {
    const stats = statSync(path);
    if (!stats.isFile() || stats.size > maxFileBytes) return undefined;
    return readFileSync(path, 'utf8').replace(/^\uFEFF/, '');
  } catch {
    return undefined;
  }
}
