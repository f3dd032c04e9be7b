// Runs a `faultline-clock` tracer as a child process, which exits whenever this process does.

import { execFile, spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { text } from 'node:stream/consumers';
import { EnvironmentError } from '../errors.ts';
import type { SendCommand } from './skewed-clock.ts';

export interface Tracer {
  /** A command prefix that runs the command with the skewed clock. Startup errors are reported on file descriptor 3. */
  readonly launcher: readonly string[];
  readonly send: SendCommand;
  /** Restores and releases the processes that the tracer has attached to. */
  stop(): Promise<void>;
}

/** `address` is the address of the tracer's control socket. Throws EnvironmentError. */
export async function startTracer(binary: string, address = `@faultline-${randomUUID()}`): Promise<Tracer> {
  // In its own process group, so that Ctrl-C does not reach it.
  const child = spawn(binary, ['serve', address], { detached: true });
  const exited = new Promise<string>((resolve) => {
    child.on('error', ({ message }) => resolve(message));
    child.on('exit', () => resolve(''));
  });
  child.stdin.on('error', () => undefined);
  // The tracer closes its output when it is ready.
  const [errors] = await Promise.all([text(child.stderr), text(child.stdout)]);
  if (child.pid === undefined || errors !== '')
    throw new EnvironmentError(`faultline-clock cannot start: ${errors.trim() || (await exited)}`);
  return {
    launcher: [binary, 'run', address, '3'],
    send: (command) =>
      new Promise((resolve, reject) => {
        execFile(binary, ['send', address, command], { timeout: 20_000 }, (error, stdout, stderr) => {
          if (error === null) resolve(stdout.trim());
          else reject(new EnvironmentError(stderr.trim() || `the clock tracer did not answer "${command}"`));
        });
      }),
    async stop() {
      child.stdin.end();
      await exited;
    },
  };
}
