// The file through which other commands find the `faultline cluster up` process. It holds the control port's token, so only its
// owner may read it.

import { mkdirSync, readdirSync, readFileSync, rmdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { errorMessage } from '../../../checkers/error-message.ts';
import { isJsonObject, parseJson } from '../../../checkers/json.ts';
import { UsageError } from '../../core/errors.ts';
import { type ProcessIdentity, stateOf } from '../../core/process/os-process.ts';
import type { ControlAddress } from './control-port.ts';

interface RunningCluster extends ControlAddress {
  readonly owner: ProcessIdentity;
}

const fileName = 'cluster.json';

/** Undefined if none runs there. Throws UsageError. */
export function clusterIn(directory: string): RunningCluster | undefined {
  const cluster = readCluster(directory);
  return cluster === undefined || stateOf(cluster.owner) === 'dead' ? undefined : cluster;
}

/** Replaces the file of a killed cluster. Disposing removes the file, and the directory if it is empty. Throws UsageError. */
export function claimDirectory(directory: string, cluster: RunningCluster): Disposable {
  const running = clusterIn(directory);
  if (running !== undefined)
    throw new UsageError(`--dir ${directory}: a cluster is already running there (PID ${running.owner.pid})`);
  const path = join(directory, fileName);
  try {
    mkdirSync(directory, { recursive: true });
    rmSync(path, { force: true });
    writeFileSync(path, `${JSON.stringify(cluster)}\n`, { flag: 'wx', mode: 0o600 });
  } catch (cause) {
    throw new UsageError(`--dir ${directory}: ${errorMessage(cause)}`, { cause });
  }
  return {
    [Symbol.dispose]() {
      if (statSync(path, { throwIfNoEntry: false }) === undefined) return;
      rmSync(path);
      if (readdirSync(directory).length === 0) rmdirSync(directory);
    },
  };
}

function readCluster(directory: string): RunningCluster | undefined {
  let text: string;
  try {
    text = readFileSync(join(directory, fileName), 'utf8');
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException;
    if (code === 'ENOENT') return undefined;
    const reason = code === 'ENOTDIR' ? 'is not a directory' : errorMessage(cause);
    throw new UsageError(`--dir ${directory}: ${reason}`, { cause });
  }
  const json = parseJson(text);
  if (isJsonObject(json) && isJsonObject(json['owner']) && typeof json['port'] === 'number')
    return json as unknown as RunningCluster;
  throw new UsageError(`--dir ${directory}: its ${fileName} is not Faultline's; choose another directory`);
}
