// Runs measurements of a benchmark in separate processes, so that none is affected by an earlier one.

import { execFileSync } from 'node:child_process';
import { errorMessage } from '../../../checkers/error-message.ts';

/** The JSON output of the program with these arguments, or the error message as a string. */
export function runInChild(
  program: string,
  args: readonly string[],
  env: Readonly<Record<string, string>> = {},
): unknown {
  try {
    const all = ['--expose-gc', '--max-old-space-size=8192', program, ...args];
    return JSON.parse(
      execFileSync(process.execPath, all, { encoding: 'utf8', env: { ...process.env, ...env } }),
    );
  } catch (error) {
    return errorMessage(error).split('\n')[0] ?? '';
  }
}
