// Deletes a run's helper pods when the run ends, even if this process is killed. A helper heals its faults when it is deleted.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { type KubectlSettings, kubectlCommand } from './kubectl.ts';
import { runLabel } from './pods.ts';

/** Waits for its input to close. If the controller has died, one of its commands may still be creating a pod, so it deletes twice. */
const reap = 'if ! read -r _; then "$@"; sleep 3; fi; exec "$@"';

export function startHelperReaper(mark: string, settings: KubectlSettings): AsyncDisposable {
  const command = [
    ...kubectlCommand(settings),
    'delete',
    'pods',
    `--selector=${runLabel}=${mark}`,
    '--timeout=60s',
  ];
  // Detached, so that signals to the controller's process group do not reach it.
  const shell = spawn('sh', ['-c', reap, 'sh', ...command], {
    detached: true,
    stdio: ['pipe', 'ignore', 'ignore'],
  });
  shell.stdin.on('error', () => undefined);
  const exited = once(shell, 'close').catch(() => undefined);
  return {
    async [Symbol.asyncDispose]() {
      shell.stdin.end('done\n');
      await exited;
    },
  };
}
