// Finds out whether an address leads to a node. That it accepts connections proves nothing: every Docker engine gives its containers
// the same addresses, and a port on this machine may belong to any server. So this opens connections, and the node's helper must see
// them arrive, stay and close. They carry no data, because they may reach the store or another server.

import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Address } from '../../core/environment.ts';
import { eventually } from '../../core/process/os-process.ts';
import type { HelperConnection } from '../helper/helper-connection.ts';

/** `nowhere`: the address accepts no connection. `elsewhere`: another server accepts it, or a proxy that cannot pass it on. */
export type Destination = 'node' | 'elsewhere' | 'nowhere';

/** Several, so that another client is unlikely to do the same at the same time. */
const connectionCount = 3;
/** A connection must be seen twice, this far apart, which rules out those of health checks. */
const intervalMs = 100;

/** `port` is the node's port that `address` should lead to. `timeoutMs` applies to each step. */
export async function destinationOf(
  address: Address,
  helper: Pick<HelperConnection, 'ask'>,
  port: number,
  timeoutMs = 3_000,
): Promise<Destination> {
  const list = (): Promise<readonly string[]> => helper.ask({ kind: 'silent-connections', port });
  const before = await list();
  const sockets = Array.from({ length: connectionCount }, () => connect(address).on('error', () => {}));
  let arrived: readonly string[];
  try {
    if (!(await areConnected(sockets, timeoutMs))) return 'nowhere';
    arrived = await awaitLasting(async () => without(await list(), before), timeoutMs);
  } finally {
    for (const socket of sockets) socket.destroy();
  }
  if (arrived.length < connectionCount) return 'elsewhere';
  const haveClosed = async () => without(arrived, await list()).length >= connectionCount;
  return (await eventually(haveClosed, timeoutMs, intervalMs)) ? 'node' : 'elsewhere';
}

async function areConnected(sockets: readonly Socket[], timeoutMs: number): Promise<boolean> {
  const signal = AbortSignal.timeout(timeoutMs);
  const results = await Promise.allSettled(sockets.map((socket) => once(socket, 'connect', { signal })));
  return results.every(({ status }) => status === 'fulfilled');
}

/** The connections that are in two consecutive lists, as soon as there are enough of them. */
async function awaitLasting(
  list: () => Promise<readonly string[]>,
  timeoutMs: number,
): Promise<readonly string[]> {
  let latest = await list();
  let lasting: readonly string[] = [];
  const areEnough = async () => {
    await sleep(intervalMs);
    const previous = latest;
    latest = await list();
    lasting = latest.filter((connection) => previous.includes(connection));
    return lasting.length >= connectionCount;
  };
  await eventually(areEnough, timeoutMs, 0);
  return lasting;
}

function without(connections: readonly string[], others: readonly string[]): readonly string[] {
  return connections.filter((connection) => !others.includes(connection));
}
