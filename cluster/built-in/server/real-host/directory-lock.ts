// Locks a data directory for one process, by a file that names it. A process is identified by its pid, start time and boot,
// since pids are reused. Two processes that replace a dead holder at the same moment could both succeed; a node binds its
// ports before, which excludes a second copy.

import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { identityOf, type ProcessIdentity, stateOf } from '../../../../harness/core/process/os-process.ts';
import type { DirectoryLock } from '../host.ts';
import { StorageError } from '../storage/storage-error.ts';

interface Holder extends ProcessIdentity {
  readonly boot: string;
}

/** Throws StorageError with one line that names the holder. */
export function lockDirectory(directory: string): DirectoryLock {
  const path = join(directory, 'lock');
  const { pid } = process;
  const self: Holder = { pid, startedAt: identityOf(pid)?.startedAt ?? '', boot: bootId() };
  for (;;) {
    try {
      writeFileSync(path, JSON.stringify(self), { flag: 'wx' });
      return { release: () => rmSync(path, { force: true }) };
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
    }
    const holder = readHolder(path);
    if (holder?.boot === self.boot && stateOf(holder) !== 'dead') {
      throw new StorageError(`${directory}: process ${holder.pid} uses this data directory`);
    }
    rmSync(path, { force: true });
  }
}

/** `undefined` if the holder has released the lock, or a power loss has left the file empty. */
function readHolder(path: string): Holder | undefined {
  try {
    return JSON.parse(readFileSync(path, 'utf8')) as Holder;
  } catch (error) {
    if (error instanceof SyntaxError || (error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw error;
  }
}

/** Empty if the system does not provide it. */
function bootId(): string {
  try {
    return readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim();
  } catch {
    return '';
  }
}
