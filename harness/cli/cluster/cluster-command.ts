// `faultline cluster`: a register cluster on this machine for trying things by hand. `up` runs it; the other commands find
// that process by the file in its folder and send it their order.

import { resolve } from 'node:path';
import { socketTransport } from '../../../cluster/client/http-connection.ts';
import { EnvironmentError, UsageError } from '../../core/errors.ts';
import { eventually, send, stateOf } from '../../core/process/os-process.ts';
import { exitCodes } from '../../run/exit-codes.ts';
import { print } from '../../terminal/runnable-commands.ts';
import { type ClusterArguments, clusterAction } from '../arguments/cluster-arguments.ts';
import { clusterIn } from './cluster-file.ts';

const endTimeoutMs = 30_000;
const orderTimeoutMs = 100_000;

export async function clusterCommand(args: ClusterArguments): Promise<number> {
  const action = clusterAction(args);
  if (action === 'up') return (await import('./cluster-up.ts')).clusterUp(args);
  const directory = resolve(args.dir);
  const cluster = clusterIn(directory);
  if (cluster === undefined)
    throw new UsageError(`--dir ${directory}: no cluster runs there; see faultline cluster up`);
  const { owner, port } = cluster;
  if (action === 'down') {
    send(owner.pid, 'SIGTERM');
    if (!(await eventually(() => stateOf(owner) === 'dead', endTimeoutMs)))
      throw new EnvironmentError(
        `the cluster of process ${owner.pid} has not ended within ${endTimeoutMs / 1000} s`,
      );
    process.stdout.write('Ended.\n');
    return exitCodes.valid;
  }
  const inTime = AbortSignal.timeout(orderTimeoutMs);
  const channel = await socketTransport.open({ host: '127.0.0.1', port }, inTime);
  const attempt = await channel.attempt({ method: 'POST', path: `/${action}/${args.node ?? ''}` }, inTime);
  await channel.close();
  if (attempt.kind === 'broken') throw attempt.error;
  const { status, body } = attempt;
  if (status !== 200) throw status === 400 ? new UsageError(body) : new EnvironmentError(body);
  print(body);
  return exitCodes.valid;
}
