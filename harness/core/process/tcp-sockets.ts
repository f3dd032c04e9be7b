// Reads the machine's TCP sockets, and the processes that own them, from /proc. Finds nothing outside Linux.

import { readdirSync, readlinkSync } from 'node:fs';
import type { Address } from '../environment.ts';
import { readOrUndefined } from './os-process.ts';

/** A row of /proc/net/tcp. */
export interface TcpSocket {
  /** `address:port`, with the same text for an IPv4 address in both tables. */
  readonly local: string;
  readonly remote: string;
  readonly state: string;
  readonly inode: string;
  readonly hasReceivedData: boolean;
}

export const established = '01';
export const listening = '0A';
/** With TCP_DEFER_ACCEPT, a connection stays in this state until data arrives. */
const synReceived = '03';

/** Without IPv6 the kernel has only one of the tables. */
export function allTcpSockets(): readonly TcpSocket[] {
  return ['/proc/net/tcp', '/proc/net/tcp6'].flatMap((path) => tcpSockets(readOrUndefined(path) ?? ''));
}

/** `text` is /proc/net/tcp or /proc/net/tcp6, see proc(5). */
export function tcpSockets(text: string): readonly TcpSocket[] {
  return text.split('\n').flatMap((line) => {
    const [number = '', local, remote, state, , , , , , inode, , , , ackTimeout = '0'] = line
      .trim()
      .split(/\s+/);
    const isHeader = !/^\d+:/.test(number);
    if (isHeader || !local || !remote || !state || !inode) return [];
    // The kernel sets the timeout of delayed ACKs when the first data arrives at an accepted socket.
    const hasReceivedData = ackTimeout !== '0';
    return [{ local: addressText(local), remote: addressText(remote), state, inode, hasReceivedData }];
  });
}

/** The sockets that listen at this address or at all addresses. */
export function listenersAt({ host, port }: Address, sockets: readonly TcpSocket[]): readonly TcpSocket[] {
  const addresses = [host, '0.0.0.0', `[${'0'.repeat(32)}]`].map((address) => `${address}:${port}`);
  return sockets.filter(({ state, local }) => state === listening && addresses.includes(local));
}

/** The remote addresses of the open connections to this port that have sent it no data. */
export function silentConnections(port: number): readonly string[] {
  return allTcpSockets()
    .filter(({ local, state }) => local.endsWith(`:${port}`) && [established, synReceived].includes(state))
    .filter(({ hasReceivedData }) => !hasReceivedData)
    .map(({ remote }) => remote);
}

/** Makes IPv4 addresses readable, also within IPv6 ones. Other addresses stay as the kernel writes them. */
function addressText(kernelText: string): string {
  const [address = '', port = ''] = kernelText.split(':');
  const v4 = /^(?:0{16}FFFF0000)?([0-9A-F]{8})$/.exec(address)?.[1];
  const bytes = v4?.match(/../g)?.map((byte) => Number.parseInt(byte, 16));
  const host =
    bytes?.reverse().join('.') ?? (address === '00000000000000000000000001000000' ? '[::1]' : `[${address}]`);
  return `${host}:${Number.parseInt(port, 16)}`;
}

/**
 * The inodes of the sockets that the process holds; empty if it has exited or belongs to another
 * user.
 */
export function socketsOf(pid: number): readonly string[] {
  return entriesOf(`/proc/${pid}/fd`).flatMap((entry) => {
    try {
      return /^socket:\[(\d+)\]$/.exec(readlinkSync(`/proc/${pid}/fd/${entry}`))?.[1] ?? [];
    } catch {
      // The descriptor was closed in the meantime.
      return [];
    }
  });
}

/** The ports on which any of these processes listens. */
export function portsBoundBy(pids: readonly number[]): readonly number[] {
  const held = new Set(pids.flatMap(socketsOf));
  return allTcpSockets()
    .filter(({ state, inode }) => state === listening && held.has(inode))
    .map(({ local }) => Number(local.split(':').at(-1)));
}

function entriesOf(directory: string): readonly string[] {
  try {
    return readdirSync(directory);
  } catch {
    return [];
  }
}
