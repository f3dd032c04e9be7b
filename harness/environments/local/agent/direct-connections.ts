// Finds TCP connections between two nodes that bypass their link proxy, so that no rule affects
// them. Reads /proc, and finds nothing outside Linux.

import type { NodeName } from '../../../core/environment.ts';
import type { ProcessIdentity } from '../../../core/process/os-process.ts';
import {
  allTcpSockets,
  established,
  listening,
  socketsOf,
  type TcpSocket,
} from '../../../core/process/tcp-sockets.ts';
import type { ReplyTo } from '../agent-protocol.ts';

type DirectConnections = ReplyTo<'find-direct-connections'>;

/** `processes` holds each node's processes. */
export function directConnections(
  processes: ReadonlyMap<NodeName, readonly ProcessIdentity[]>,
): DirectConnections {
  if (process.platform !== 'linux') return [];
  const owners = new Map<string, NodeName>();
  for (const [node, all] of processes) {
    for (const { pid } of all) for (const inode of socketsOf(pid)) owners.set(inode, node);
  }
  // Processes first: a connection that is opened in between has no known owner, and is found the next time.
  return connectionsBetween(allTcpSockets(), owners);
}

/** `owners`: the node that holds each socket, by inode. */
export function connectionsBetween(
  sockets: readonly TcpSocket[],
  owners: ReadonlyMap<string, NodeName>,
): DirectConnections {
  const ports = new Set(sockets.filter(({ state }) => state === listening).map(({ local }) => portOf(local)));
  const open = sockets.filter(({ state, inode }) => state === established && owners.has(inode));
  const accepted = new Map(open.map((socket) => [`${socket.local} ${socket.remote}`, socket]));
  return open.flatMap(({ local, remote, inode }) => {
    const from = owners.get(inode);
    const to = owners.get(accepted.get(`${remote} ${local}`)?.inode ?? '');
    // Each connection has two sockets. The one that is connected to a listening port has opened it.
    if (from === undefined || to === undefined || from === to || !ports.has(portOf(remote))) return [];
    return [{ from, to, address: remote }];
  });
}

function portOf(address: string): string {
  return address.slice(address.lastIndexOf(':') + 1);
}
