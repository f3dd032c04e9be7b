// Runs a system networking tool.

import { execFile } from 'node:child_process';

export interface CommandResult {
  readonly ok: boolean;
  readonly stdout: string;
  /** The error message, in one line. */
  readonly reason: string;
}

/** These tools block only on a lock. */
const timeoutMs = 8_000;

/** Never throws: a missing program is a failure too. */
export function runCommand(
  program: string,
  args: readonly string[],
  { input = '' }: { readonly input?: string } = {},
): Promise<CommandResult> {
  return new Promise((resolve) => {
    const options = { timeout: timeoutMs, killSignal: 'SIGKILL', maxBuffer: Infinity } as const;
    const child = execFile(program, args, options, (error, stdout, stderr) => {
      const reason = (stderr || (error?.message ?? '')).replaceAll(/\s+/g, ' ').trim();
      resolve({ ok: error === null, stdout, reason });
    });
    // The exit status reports the reason.
    child.stdin?.on('error', () => undefined);
    child.stdin?.end(input);
  });
}
