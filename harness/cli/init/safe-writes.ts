// Lets several `init` commands run at once in one directory, beside commands that read their files.

import { lstatSync } from 'node:fs';
import { mkdir, rmdir, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { UsageError } from '../../core/errors.ts';
import { writeAtomically } from '../../core/write-atomically.ts';

export const lockPath = '.faultline-init.lock';

const pollIntervalMs = 20;

/** Hold it from the first look at the project's files until the last write. Throws UsageError after the timeout. */
export async function lockProject(timeoutMs = 10_000): Promise<AsyncDisposable> {
  for (let waitedMs = 0; waitedMs <= timeoutMs; waitedMs += pollIntervalMs) {
    try {
      await mkdir(lockPath);
      return { [Symbol.asyncDispose]: () => rmdir(lockPath) };
    } catch (error) {
      // A directory that takes no new entry may still have writable files and subdirectories.
      if ((error as NodeJS.ErrnoException).code !== 'EEXIST')
        return { [Symbol.asyncDispose]: async () => {} };
    }
    await sleep(pollIntervalMs);
  }
  throw new UsageError(
    `init: nothing was written, because another init has locked this directory; if none is running, run: rmdir ${lockPath}`,
  );
}

/** A reader never finds part of a new file. An existing one is written in place, so that it keeps its mode, owner and links. */
export async function writeProjectFile(path: string, text: string): Promise<void> {
  await mkdir(dirname(path), { recursive: true });
  if (lstatSync(path, { throwIfNoEntry: false }) !== undefined) return writeFile(path, text);
  writeAtomically(path, text);
}
