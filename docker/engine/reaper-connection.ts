// Starts the reaper (reaper/main.ts), a process that undoes what the run has done on the engine if the controller is killed.

import { inheritedVariables } from '../../harness/core/process/node-variables.ts';
import type { ProcessIdentity } from '../../harness/core/process/os-process.ts';
import { scriptPath } from '../../harness/core/process/script-path.ts';
import { spawnGroup } from '../../harness/core/process/spawn-group.ts';

interface ReaperJob {
  /** Variables that select the engine. */
  readonly engine: Readonly<Record<string, string>>;
  readonly run: string;
  /** The run directory with the ledger. */
  readonly directory: string;
  readonly logFile: string;
}

export interface Reaper {
  readonly identity: ProcessIdentity;
  /** Ends the reaper: everything has been removed. */
  dismiss(): Promise<void>;
  /** Resolves when the reaper has undone what the ledger still has. False if it could not. */
  finish(): Promise<boolean>;
  /** Makes the reaper remove everything now. Synchronous. */
  release(): void;
}

export async function startReaper({ engine, ...job }: ReaperJob): Promise<Reaper> {
  const { identity, child, ended } = await spawnGroup({
    argv: [process.execPath, scriptPath('bundle/reaper.js'), JSON.stringify(job)],
    env: { ...process.env, ...inheritedVariables(), ...engine },
    workingDirectory: job.directory,
    logFile: job.logFile,
    talk: 'piped',
  });
  child.stdin?.on('error', () => undefined);
  child.stdout?.resume();
  // The controller may exit before the reaper.
  child.unref();
  (child.stdin as { unref?: () => void } | null)?.unref?.();
  (child.stdout as { unref?: () => void } | null)?.unref?.();
  return {
    identity,
    async dismiss() {
      child.ref();
      child.stdin?.end('done\n');
      await ended;
    },
    async finish() {
      child.ref();
      child.stdin?.end();
      return (await ended).code === 0;
    },
    release() {
      child.stdin?.destroy();
    },
  };
}
