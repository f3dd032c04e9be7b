// The directory for a series of related runs: `<out>/<kind>/<timestamp>/`, with a file that describes them.

import { rmSync, symlinkSync } from 'node:fs';
import { mkdir, realpath } from 'node:fs/promises';
import { basename, dirname, join, relative } from 'node:path';
import { UsageError } from '../core/errors.ts';

/** Creates the directory, and the link `latest` beside it. Throws UsageError. */
export async function createSeriesDirectory(out: string, kind: string, startedAt: Date): Promise<string> {
  const directory = join(out, kind, stampOf(startedAt));
  try {
    await mkdir(directory, { recursive: true });
  } catch (error) {
    throw new UsageError(`--out ${out}: cannot create ${directory}: ${(error as Error).message}`);
  }
  // Without links on the file system, --resume needs the name of the directory.
  link(directory, join(out, kind, 'latest'));
  return directory;
}

/** The latest directory of this kind. Throws UsageError if there is none. */
export async function latestSeries(out: string, kind: string): Promise<string> {
  const path = await realpath(join(out, kind, 'latest')).catch(() => undefined);
  if (path === undefined)
    throw new UsageError(`--resume: no ${kind} found in ${out}; use --out to name another directory`);
  return join(out, kind, basename(path));
}

/** The name of a directory, which sorts by time. */
export function stampOf(startedAt: Date): string {
  return startedAt.toISOString().replaceAll(':', '').replace('.', '-');
}

/** Errors are ignored: the file system may have no links, or another run may create the same one. */
export function link(target: string, path: string): void {
  try {
    rmSync(path, { force: true });
    symlinkSync(relative(dirname(path), target), path);
  } catch {
    // The link is optional.
  }
}
