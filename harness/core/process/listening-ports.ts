// Reads the listening sockets of a network namespace from the kernel's tables.

import { listening, tcpSockets } from './tcp-sockets.ts';

/** A kernel without IPv6 has no second table. */
export const socketTablesScript = 'cat /proc/net/tcp /proc/net/tcp6 2>/dev/null';

/** Docker runs its name server at this address in a container's namespace. */
const dockerResolver = '127.0.0.11';

/** The TCP ports that other machines can reach, or those on loopback addresses. `routed` ports are reachable there too. */
export function parseListeningPorts(
  tables: string,
  on?: 'loopback',
  routed: readonly number[] = [],
): readonly number[] {
  return tcpSockets(tables).flatMap(({ state, local }) => {
    if (state !== listening || local.startsWith(`${dockerResolver}:`)) return [];
    const port = Number(local.split(':').at(-1));
    const isLoopback = /^(?:127\.|\[::1\])/.test(local) && !routed.includes(port);
    return isLoopback === (on === 'loopback') ? port : [];
  });
}
