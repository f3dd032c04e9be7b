// The files of one run. Every path is resolved, with its links, and must be inside the run's directory.

import { stat } from 'node:fs/promises';
import { join, relative, sep } from 'node:path';
import type { FoundFile } from '../../reports/html/run-browser/directory-page.ts';
import { entriesBelow } from '../core/entries-below.ts';

const idPattern = /^[^/\\\0]{1,200}(?:\/[^/\\\0]{1,200}){1,3}$/;

import { realPathIn } from '../run-directory/file-in-directory.ts';

/** A run's directory by ID (`<name>/<time>`, or `gate/<time>/<test>/<time>` in a gate); undefined if it does not exist. */
export async function runDirectory(root: string, id: string): Promise<string | undefined> {
  if (!idPattern.test(id) || id.split('/').some((part) => part === '.' || part === '..')) return undefined;
  return inside(root, id, 'directory');
}

/** A file of the run; undefined: it does not exist, or is outside the directory. */
export async function runFile(directory: string, path: string): Promise<string | undefined> {
  if (path.includes('\0') || path.includes('\\')) return undefined;
  return inside(directory, path, 'file');
}

async function inside(root: string, path: string, kind: 'file' | 'directory'): Promise<string | undefined> {
  const real = await realPathIn(root, path);
  const found = real === undefined ? undefined : await stat(real).catch(() => undefined);
  return (kind === 'file' ? found?.isFile() : found?.isDirectory()) === true ? real : undefined;
}

/** By path; links are left out. */
export async function filesOf(directory: string): Promise<FoundFile[]> {
  const entries = await entriesBelow(directory);
  const files = entries.filter((entry) => entry.isFile()).map((entry) => join(entry.parentPath, entry.name));
  const found = await Promise.all(
    files.map(async (file) => ({
      path: relative(directory, file).split(sep).join('/'),
      bytes: (await stat(file)).size,
    })),
  );
  return found.sort((a, b) => (a.path < b.path ? -1 : 1));
}
