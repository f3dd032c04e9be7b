// Runs a command to completion. The command is killed if the agent exits.

import { execa } from 'execa';
import type { AskOf, ReplyTo } from '../agent-protocol.ts';

export async function runCommand({
  argv: [file = '', ...args],
  env,
  workingDirectory,
  limitMs,
}: AskOf<'run'>): Promise<ReplyTo<'run'>> {
  const end = await execa(file, args, {
    env,
    cwd: workingDirectory,
    stdin: 'ignore',
    all: true,
    reject: false,
    timeout: limitMs,
    forceKillAfterDelay: 1_000,
  });
  if (end.timedOut) return { output: end.all, status: `timed out after ${limitMs / 1000} s` };
  if (end.exitCode === 0) return { output: end.all, status: '' };
  const status =
    end.signal ?? (end.exitCode === undefined ? end.originalMessage : `exit code ${end.exitCode}`);
  return { output: end.all ?? '', status: status ?? 'no reason' };
}
