import { type ProcessIdentity, procTable } from '../../../core/process/os-process.ts';
import { allTcpSockets, listenersAt, socketsOf } from '../../../core/process/tcp-sockets.ts';
import { loopback } from './free-ports.ts';

/**
 * Describes the process that listens on this loopback port and is not in `processes`; undefined if
 * there is none, or outside Linux.
 */
export function findForeignListener(port: number, processes: readonly ProcessIdentity[]): string | undefined {
  const sockets = listenersAt({ host: loopback, port }, allTcpSockets());
  if (sockets.length === 0) return undefined;
  const held = new Set(processes.flatMap(({ pid }) => socketsOf(pid)));
  const other = sockets.find(({ inode }) => !held.has(inode));
  if (other === undefined) return undefined;
  const holder = procTable.all().find(({ pid }) => socketsOf(pid).includes(other.inode));
  return holder === undefined ? "another user's process" : `process ${holder.pid}`;
}
