// Runs a command to completion. The command is killed if the agent exits.

import { execa } from 'execa';
import type { AskOf, ReplyTo } from '../agent-protocol.ts';

export async function runCommand({
  argv: [file = '', ...args],
  env,
  workingDirectory,
  timeoutMs,
}: AskOf<'run'>): Promise<ReplyTo<'run'>> {
  const result = await execa(file, args, {
    env,
    cwd: workingDirectory,
    stdin: 'ignore',
    all: true,
    reject: false,
    timeout: timeoutMs,
    forceKillAfterDelay: 1_000,
  });
  if (result.timedOut) return { output: result.all, status: `timed out after ${timeoutMs / 1000} s` };
  if (result.exitCode === 0) return { output: result.all, status: '' };
  const status =
    result.signal ??
    (result.exitCode === undefined ? result.originalMessage : `exit code ${result.exitCode}`);
  return { output: result.all ?? '', status: status ?? 'no reason' };
}
