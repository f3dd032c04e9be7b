// Finds TCP connections between two nodes that bypass their link proxy, so that no rule affects
// them. Reads /proc, and finds nothing outside Linux.

import type { Link, NodeName } from '../../../core/environment.ts';
import type { ProcessIdentity } from '../../../core/process/os-process.ts';
import {
  allTcpSockets,
  established,
  listening,
  socketsOf,
  type TcpSocket,
} from '../../../core/process/tcp-sockets.ts';
import type { ClusterAddresses, ReplyTo } from '../agent-protocol.ts';

type DirectConnections = ReplyTo<'find-direct-connections'>;

/** `processes` holds each node's processes. */
export function directConnections(
  processes: ReadonlyMap<NodeName, readonly ProcessIdentity[]>,
): DirectConnections {
  const { sockets, owners } = nodeSockets(processes);
  return connectionsBetween(sockets, owners);
}

/** All of the machine's sockets, and by inode the node that holds each. */
export function nodeSockets(processes: ReadonlyMap<NodeName, readonly ProcessIdentity[]>): {
  readonly sockets: readonly TcpSocket[];
  readonly owners: ReadonlyMap<string, NodeName>;
} {
  const owners = new Map<string, NodeName>();
  for (const [node, all] of processes) {
    for (const { pid } of all) for (const inode of socketsOf(pid)) owners.set(inode, node);
  }
  // Processes first: a connection that is opened in between has no known owner, and is found the next time.
  return { sockets: allTcpSockets(), owners };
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

/** The connections that a node has opened to a proxy of another node. */
export function borrowedProxies(
  sockets: readonly TcpSocket[],
  owners: ReadonlyMap<string, NodeName>,
  peers: ClusterAddresses['peers'],
): DirectConnections {
  const links = new Map<string, Link>();
  for (const [from, targets] of Object.entries(peers))
    for (const [to, proxies] of Object.entries(targets))
      for (const { host, port } of Object.values(proxies)) links.set(`${host}:${port}`, { from, to });
  return sockets.flatMap(({ remote, inode }) => {
    const [from, link] = [owners.get(inode), links.get(remote)];
    if (from === undefined || link === undefined || from === link.from) return [];
    return [{ from, to: link.to, address: remote }];
  });
}

function portOf(address: string): string {
  return address.slice(address.lastIndexOf(':') + 1);
}
