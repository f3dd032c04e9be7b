// The files of one result. Every path is resolved, with its links, and must be inside the result's directory.

import { stat } from 'node:fs/promises';
import { join, relative, sep } from 'node:path';
import type { FoundFile } from '../../reports/html/run-browser/directory-page.ts';
import { entriesBelow } from '../core/entries-below.ts';
import { realPathIn } from '../run-directory/file-in-directory.ts';

/**
 * The directory of a result (`<name>/<time>`) or one below it, such as `gate/<time>/<test>/<time>`; undefined if it does
 * not exist, or is outside that result.
 */
export async function runDirectory(root: string, id: string): Promise<string | undefined> {
  const parts = id.split('/');
  if (parts.length < 2 || parts.some((part) => ['', '.', '..'].includes(part))) return undefined;
  const result = await inside(root, parts.slice(0, 2).join('/'), 'directory');
  if (result === undefined || parts.length === 2) return result;
  return inside(result, parts.slice(2).join('/'), 'directory');
}

/** A file of the run; undefined: it does not exist, or is outside the directory. */
export function runFile(directory: string, path: string): Promise<string | undefined> {
  return inside(directory, path, 'file');
}

async function inside(root: string, path: string, kind: 'file' | 'directory'): Promise<string | undefined> {
  if (path.includes('\0') || path.includes('\\')) return undefined;
  const real = await realPathIn(root, path);
  const found = real === undefined ? undefined : await stat(real).catch(() => undefined);
  return (kind === 'file' ? found?.isFile() : found?.isDirectory()) === true ? real : undefined;
}

/** By path. Links are left out, and so is a file that a running test removes meanwhile. */
export async function filesOf(directory: string): Promise<FoundFile[]> {
  const entries = await entriesBelow(directory);
  const files = entries.filter((entry) => entry.isFile()).map((entry) => join(entry.parentPath, entry.name));
  const found = await Promise.all(
    files.map(async (file) => {
      const stats = await stat(file).catch(unlessGone);
      const path = relative(directory, file).split(sep).join('/');
      return stats === undefined ? [] : [{ path, bytes: stats.size }];
    }),
  );
  return found.flat().sort((a, b) => (a.path < b.path ? -1 : 1));
}

function unlessGone(error: NodeJS.ErrnoException): undefined {
  if (error.code !== 'ENOENT') throw error;
  return undefined;
}
