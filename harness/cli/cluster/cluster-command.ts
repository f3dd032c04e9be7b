// `faultline cluster`: a register cluster on this machine for trying things by hand. `up` runs it; the other commands find
// that process through a file in its directory and send it their action.

import { resolve } from 'node:path';
import { socketTransport } from '../../../cluster/built-in/client/http-connection.ts';
import { EnvironmentError, UsageError } from '../../core/errors.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { eventually, send, stateOf } from '../../core/process/os-process.ts';
import { print } from '../../terminal/runnable-commands.ts';
import { type ClusterArguments, clusterAction } from '../arguments/cluster-arguments.ts';
import { clusterIn } from './cluster-file.ts';

const stopTimeoutMs = 30_000;
const actionTimeoutMs = 100_000;

export async function clusterCommand(args: ClusterArguments): Promise<number> {
  const action = clusterAction(args);
  if (action === 'up') return (await import('./cluster-up.ts')).clusterUp(args);
  const directory = resolve(args.dir);
  const cluster = clusterIn(directory);
  if (cluster === undefined)
    throw new UsageError(
      `--dir ${directory}: no cluster is running there; start one with: faultline cluster up`,
    );
  const { owner, port } = cluster;
  if (action === 'down') {
    send(owner.pid, 'SIGTERM');
    if (!(await eventually(() => stateOf(owner) === 'dead', stopTimeoutMs)))
      throw new EnvironmentError(
        `the cluster (PID ${owner.pid}) did not stop within ${stopTimeoutMs / 1000} s`,
      );
    process.stdout.write('Stopped.\n');
    return exitCodes.valid;
  }
  const inTime = AbortSignal.timeout(actionTimeoutMs);
  const channel = await socketTransport.open({ host: '127.0.0.1', port }, inTime);
  const attempt = await channel.attempt({ method: 'POST', path: `/${action}/${args.node ?? ''}` }, inTime);
  await channel.close();
  if (attempt.kind === 'broken') throw attempt.error;
  const { status, body } = attempt;
  if (status !== 200) throw status === 400 ? new UsageError(body) : new EnvironmentError(body);
  print(body);
  return exitCodes.valid;
}
