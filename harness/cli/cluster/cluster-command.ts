// `faultline cluster`: a scenario that is typed by hand. `up` runs the test; the other commands find that process through a file
// in its directory, send it their words, and print its reply.

import { resolve } from 'node:path';
import { EnvironmentError, UsageError } from '../../core/errors.ts';
import { eventually, stateOf } from '../../core/process/os-process.ts';
import { print } from '../../terminal/runnable-commands.ts';
import { type ClusterArguments, refuseMisplacedArguments } from '../arguments/cluster-arguments.ts';
import { clusterIn } from './cluster-file.ts';
import { sendCommand } from './control-port.ts';

const exitTimeoutMs = 10_000;

export async function clusterCommand(args: ClusterArguments): Promise<number> {
  refuseMisplacedArguments(args);
  if (args.action === 'up') return (await import('./cluster-up.ts')).clusterUp(args);
  const directory = resolve(args.dir);
  const cluster = clusterIn(directory);
  if (cluster === undefined)
    throw new UsageError(
      `--dir ${directory}: no cluster is running there; start one with: faultline cluster up`,
    );
  const reply = await sendCommand(cluster, [args.action, ...args.arguments]);
  if (reply.kind === 'impossible') throw new UsageError(reply.text);
  if (reply.kind !== 'done') throw new EnvironmentError(reply.text);
  print(reply.text);
  // `print` would wrap the lines of code.
  if (reply.scenario !== undefined) process.stdout.write(`\n${reply.scenario}`);
  if (args.action === 'down') await eventually(() => stateOf(cluster.owner) === 'dead', exitTimeoutMs);
  return reply.exitCode;
}
