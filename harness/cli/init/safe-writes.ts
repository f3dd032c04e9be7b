// Lets several `init` commands run at once in one directory, beside commands that read their files.

import { mkdir, realpath, rename, rmdir, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { UsageError } from '../../core/errors.ts';

export const lockPath = '.faultline-init.lock';

const pollIntervalMs = 20;

/** Hold it from the first look at the project's files until the last write. Throws UsageError after the timeout. */
export async function lockProject(timeoutMs = 10_000): Promise<AsyncDisposable> {
  for (let waitedMs = 0; waitedMs <= timeoutMs; waitedMs += pollIntervalMs) {
    try {
      await mkdir(lockPath);
      return { [Symbol.asyncDispose]: () => rmdir(lockPath) };
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
    }
    await sleep(pollIntervalMs);
  }
  throw new UsageError(
    `init: nothing was written, because another init has locked this directory; if none is running, run: rmdir ${lockPath}`,
  );
}

/** A reader finds the old text or the new one, never a part. A symlink keeps pointing to the file. */
export async function writeAtomically(path: string, text: string): Promise<void> {
  await mkdir(dirname(path), { recursive: true });
  const target = await realpath(path).catch(() => path);
  const temporary = `${target}.${process.pid}.tmp`;
  await writeFile(temporary, text);
  await rename(temporary, target);
}
