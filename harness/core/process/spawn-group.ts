// Starts a process as the leader of a new process group, so that Ctrl-C in the terminal does not
// reach it. Its output goes directly to a file: a pipe through this process would break when this
// process exits.

import { type ChildProcess, spawn } from 'node:child_process';
import { closeSync, openSync } from 'node:fs';
import type { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { EnvironmentError } from '../errors.ts';
import { identityOf, type ProcessIdentity } from './os-process.ts';

export interface GroupLeader {
  readonly identity: ProcessIdentity;
  readonly child: ChildProcess;
  /** Resolves when the leader has exited; other processes of the group may still be alive. */
  readonly ended: Promise<ExitStatus>;
}

export interface ExitStatus {
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
}

export interface SpawnOptions {
  readonly argv: readonly string[];
  /** A wrapper that execs `argv`. It closes file descriptor 3 on success, or writes an error message to it. */
  readonly launcher?: readonly string[];
  /** The whole environment: the process inherits nothing. */
  readonly env: Readonly<NodeJS.ProcessEnv>;
  readonly workingDirectory: string;
  /** Receives standard error, and also standard output unless that is piped. */
  readonly logFile: string;
  /** `piped`: standard input and output are connected to this process. */
  readonly talk: 'piped' | 'none';
}

/**
 * Throws EnvironmentError if the process cannot be started. Without a launcher, returns in the same
 * turn of the event loop as the start.
 */
export async function spawnGroup(options: SpawnOptions): Promise<GroupLeader> {
  const { argv, launcher = [] } = options;
  const [file = '', ...args] = [...launcher, ...argv];
  const cannotStart = (reason: string) =>
    new EnvironmentError(`cannot start ${argv[0] || 'nothing'}: ${reason}`);
  const log = openSync(options.logFile, 'a');
  const child = spawn(file, args, {
    cwd: options.workingDirectory,
    env: options.env,
    detached: true,
    stdio: [
      ...(options.talk === 'piped' ? (['pipe', 'pipe', log] as const) : (['ignore', log, log] as const)),
      ...(launcher.length > 0 ? (['pipe'] as const) : []),
    ],
  });
  closeSync(log);
  const identity = child.pid === undefined ? undefined : identityOf(child.pid);
  if (identity === undefined) {
    const reason = await new Promise<string>((resolve) => {
      child.on('error', ({ code, message }: NodeJS.ErrnoException) => {
        resolve(code === 'ENOENT' ? 'command not found, or its interpreter is missing' : message);
      });
    });
    throw cannotStart(reason);
  }
  const ended = new Promise<ExitStatus>((resolve) => {
    child.on('exit', (code, signal) => {
      resolve({ code, signal });
    });
  });
  const failure = launcher.length > 0 ? await text(child.stdio[3] as Readable) : '';
  if (failure !== '') throw cannotStart(failure.trim());
  return { identity, child, ended };
}
