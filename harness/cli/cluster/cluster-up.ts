// `faultline cluster up`: runs a register cluster on this machine until Ctrl-C. Besides the initial voters, it has
// spare nodes that start when they are added. Other commands send their actions as `POST /ACTION/NODE` on loopback.

import { once } from 'node:events';
import { rm } from 'node:fs/promises';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { registerSystem } from '../../../cluster/built-in/system/register-system.ts';
import { errorLine } from '../../core/crash-logs/process-log.ts';
import type { Environment, Node } from '../../core/environment.ts';
import { EnvironmentError, UsageError } from '../../core/errors.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { identityOf, type ProcessIdentity } from '../../core/process/os-process.ts';
import type { System } from '../../core/system.ts';
import { localEnvironment } from '../../environments/local/provider.ts';
import { onInterrupt } from '../../terminal/interrupt.ts';
import { print } from '../../terminal/runnable-commands.ts';
import { type ClusterArguments, clusterSize } from '../arguments/cluster-arguments.ts';
import { clusterActions } from './cluster-actions.ts';
import { removeCrashedCluster, writeCluster } from './cluster-file.ts';

const spareNodes = 4;
const readyTimeoutMs = 30_000;
const leaderPollMs = 50;

export async function clusterUp(args: ClusterArguments): Promise<number> {
  const size = clusterSize(args);
  const directory = resolve(args.dir);
  await removeCrashedCluster(directory);
  const names = Array.from({ length: size.nodes + spareNodes }, (_, i) => `n${i + 1}`);
  const voters = names.slice(0, size.nodes);
  const system = registerSystem({ ...size, voters, powerLoss: args['power-loss'] ?? false });
  let environment: Environment | undefined;
  const { signal, release } = onInterrupt(print, () => environment?.abandon(), 'shutting down the cluster');
  try {
    environment = await localEnvironment().up({
      nodes: names,
      ports: system.ports,
      directory,
      signal,
      onUnexpectedExit: ({ node, code, signal, lastWords }) =>
        print(`${node} crashed (${signal ?? code}): ${errorLine(lastWords)}`),
    });
    const { nodes } = environment;
    const first = nodes.slice(0, size.nodes);
    const leader = await startAll(first, nodes, system, signal);
    await using server = controlServer(environment, system);
    await once(server, 'listening');
    const { port } = server.address() as AddressInfo;
    writeCluster(directory, { owner: identityOf(process.pid) as ProcessIdentity, port });
    print(introduction(first, leader, args.dir));
    if (!signal.aborted) await once(signal, 'abort');
  } catch (error) {
    if (!signal.aborted) throw error;
  } finally {
    await environment?.[Symbol.asyncDispose]();
    release();
    await rm(directory, { recursive: true, force: true });
  }
  print('Stopped and cleaned up.');
  return exitCodes.valid;
}

/** Resolves to the name of the leader. */
async function startAll(
  first: readonly Node[],
  nodes: readonly Node[],
  system: System,
  signal: AbortSignal,
): Promise<string> {
  const late = AbortSignal.timeout(readyTimeoutMs);
  const inTime = AbortSignal.any([signal, late]);
  try {
    await Promise.all(first.map((node) => system.start(node, nodes)));
    await Promise.all(first.map((node) => system.awaitReady(node, inTime)));
    for (;;) {
      const [claim] = (await system.leaders?.(first, inTime)) ?? [];
      if (claim !== undefined) return claim.node;
      await sleep(leaderPollMs, undefined, { signal: inTime });
    }
  } catch (error) {
    if (!late.aborted) throw error;
    throw new EnvironmentError(`no leader within ${readyTimeoutMs / 1000} s`, { cause: error });
  }
}

function controlServer(environment: Environment, system: System) {
  const actions: Readonly<Record<string, (node: Node) => Promise<string>>> = clusterActions(
    environment,
    system,
  );
  const execute = async (url: string): Promise<[status: number, text: string]> => {
    const [, action = '', name = ''] = url.split('/').map(decodeURIComponent);
    const node = environment.nodes.find((each) => each.name === name);
    if (name !== '' && node === undefined)
      return [
        400,
        `unknown node ${name}; the nodes are ${environment.nodes.map((each) => each.name).join(', ')}`,
      ];
    try {
      return [200, (await actions[action]?.(node as Node)) ?? ''];
    } catch (error) {
      const text = `cluster ${[action, name].join(' ').trim()}: ${(error as Error).message}`;
      return [error instanceof UsageError ? 400 : 500, text];
    }
  };
  const answer = async ({ url = '' }: IncomingMessage, response: ServerResponse) => {
    const [status, text] = await execute(url).catch(() => [400, 'unknown action'] as const);
    response
      .writeHead(status, { 'Content-Type': 'text/plain; charset=utf-8', Connection: 'close' })
      .end(text);
  };
  return createServer((request, response) => void answer(request, response)).listen(0, '127.0.0.1');
}

function introduction(nodes: readonly Node[], leader: string, dir: string): string {
  const where = dir === 'faultline-cluster' ? '' : ` --dir ${dir}`;
  const urls = nodes.map((node) => `http://127.0.0.1:${node.endpoint('client').port}`);
  return [
    ...nodes.map(({ name }, i) => `${name}  ${urls[i]}${name === leader ? '  leader' : ''}`),
    '',
    `  curl -X PUT -d '"hello"' ${urls[0]}/registers/greeting`,
    `  curl ${urls[0]}/registers/greeting`,
    `  faultline cluster status${where}`,
    '',
    'Other actions: add, remove NODE, transfer [NODE], kill NODE, pause NODE,',
    'start NODE, cut NODE, heal NODE, down.',
    '',
    'Ctrl-C stops the cluster.',
  ].join('\n');
}
