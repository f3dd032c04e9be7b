// Says which directory is full, since the error of a write has no path.

import { statfsSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, resolve } from 'node:path';
import { errorMessage } from '../../checkers/error-message.ts';

/** The error of a copy or a rename has its source as `path`, and its target as `dest`. */
export type DiskError = NodeJS.ErrnoException & { readonly dest?: string | undefined };

export function isDiskFull(error: unknown): error is DiskError {
  return error instanceof Error && 'code' in error && (error.code === 'ENOSPC' || error.code === 'EDQUOT');
}

/** Why a file of a run or a series could not be written. */
export function writeErrorText(error: unknown): string {
  if (!isDiskFull(error)) return errorMessage(error);
  return `the disk is full (${error.code}); ${advice('--out')}`;
}

/** For an error from anywhere in a command. `out` is the value of its `--out`, if it has that flag. */
export function fullDiskText(error: DiskError, out?: string): string {
  const { code, dest: path = error.path } = error;
  const [results, temporary] = [resolve(out ?? '.'), tmpdir()];
  const directory = path === undefined ? fullerOf(results, temporary) : dirname(resolve(path));
  const settings = [
    ...(out !== undefined && directory.startsWith(results) ? ['--out'] : []),
    ...(directory.startsWith(temporary) ? ['TMPDIR'] : []),
  ];
  return `the disk that holds ${directory} is full (${code}); ${advice(settings[0])}`;
}

function advice(setting: string | undefined): string {
  return `free some space${setting === undefined ? '' : `, or choose another directory with ${setting}`}`;
}

function fullerOf(first: string, second: string): string {
  return freeBytes(second) < freeBytes(first) ? second : first;
}

function freeBytes(directory: string): number {
  try {
    const { bavail, bsize, files, ffree } = statfsSync(directory);
    // A file system without a limit on its files reports zero for both.
    return files > 0 && ffree === 0 ? 0 : bavail * bsize;
  } catch {
    return Infinity;
  }
}
