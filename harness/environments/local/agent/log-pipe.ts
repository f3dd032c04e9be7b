// Carries a process's output to its log, and masks secrets on the way. The pipe is a named one, because Node's own pipes are
// sockets, through which a process cannot open /dev/stdout.

import { appendFileSync, constants, openSync, readSync } from 'node:fs';
import { Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { LineMasker } from '../../../core/secrets/line-masker.ts';

export interface LogPipe {
  /** Remove it once the process has it open. */
  readonly path: string;
  /** Logs all that has been written so far. */
  readonly drain: () => void;
}

/** The most that a pipe can hold on Linux, by default. */
const maxPipeBytes = 2 ** 20;

export async function openLogPipe(logFile: string): Promise<LogPipe> {
  // A pipe in the node's directory identifies its daemons, but some shared file systems cannot hold one.
  const path = await makePipe(dirname(logFile)).catch(() => makePipe(tmpdir()));
  const fd = openSync(path, constants.O_RDONLY | constants.O_NONBLOCK);
  const masker = new LineMasker((bytes) => attempt(() => appendFileSync(logFile, bytes)));
  const pipe = new Socket({ fd, readable: true, writable: false });
  pipe.on('data', (chunk: Buffer) => masker.add(chunk));
  appendFileSync(logFile, '');
  const drain = (): void => {
    const bytes = Buffer.allocUnsafe(maxPipeBytes);
    if (!pipe.destroyed) attempt(() => masker.add(bytes.subarray(0, readSync(fd, bytes))));
    masker.flush();
  };
  return { path, drain };
}

async function makePipe(directory: string): Promise<string> {
  const path = join(directory, `faultline-output-${crypto.randomUUID()}`);
  await execa('mkfifo', ['-m', '600', path]);
  return path;
}

function attempt(action: () => void): void {
  try {
    action();
  } catch {
    // Neither an empty pipe nor a log that cannot be written may end the run.
  }
}
