// A Shell on this machine, for tests.

import { execFile } from 'node:child_process';
import type { Shell } from '../../harness/core/process/shell.ts';

export const localShell: Shell = {
  run: (script, timeoutMs = 10_000) =>
    new Promise((resolve, reject) => {
      const options = { timeout: timeoutMs, killSignal: 'SIGKILL' } as const;
      const child = execFile('sh', ['-c', script], options, (error, stdout) => {
        if (child.exitCode === null) reject(error ?? new Error('the command did not end'));
        else resolve({ stdout, status: child.exitCode });
      });
    }),
};
