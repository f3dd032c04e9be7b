// The file through which other commands find the `faultline cluster up` process and its control port.

import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { UsageError } from '../../core/errors.ts';
import { type ProcessIdentity, stateOf } from '../../core/process/os-process.ts';
import { writeJsonAtomically } from '../../core/write-atomically.ts';

interface RunningCluster {
  readonly owner: ProcessIdentity;
  readonly port: number;
}

const fileName = 'cluster.json';

export function writeCluster(directory: string, cluster: RunningCluster): void {
  writeJsonAtomically(join(directory, fileName), cluster);
}

/** Undefined if none runs there. */
export function clusterIn(directory: string): RunningCluster | undefined {
  const path = join(directory, fileName);
  if (!existsSync(path)) return undefined;
  const cluster = JSON.parse(readFileSync(path, 'utf8')) as RunningCluster;
  return stateOf(cluster.owner) === 'dead' ? undefined : cluster;
}

/** Cleans up after a crashed cluster. Throws UsageError when one is running, and for a directory without a cluster. */
export async function removeCrashedCluster(directory: string): Promise<void> {
  const running = clusterIn(directory);
  if (running !== undefined)
    throw new UsageError(`--dir ${directory}: a cluster is already running there (PID ${running.owner.pid})`);
  const found = statSync(directory, { throwIfNoEntry: false });
  if (found?.isDirectory() === false) throw new UsageError(`--dir ${directory}: is not a directory`);
  const files = found === undefined ? [] : readdirSync(directory);
  if (files.length > 0 && !files.includes(fileName))
    throw new UsageError(`--dir ${directory}: is not empty and does not contain a cluster`);
  await rm(directory, { recursive: true, force: true });
}
