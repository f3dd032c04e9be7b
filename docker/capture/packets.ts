// Parses IP, TCP and UDP headers. A truncated header throws a RangeError.

import { isIPv4 } from 'node:net';

export const protocols = { tcp: 6, udp: 17, ipv6Fragment: 44 } as const;
export const tcpFlags = { fin: 0x01, syn: 0x02, rst: 0x04, ack: 0x10 } as const;
export const udpHeaderBytes = 8;

export interface IpPacket {
  /** In hexadecimal; see `addressInHex`. */
  readonly destination: string;
  readonly protocol: number;
  readonly payload: Buffer;
  readonly fragment?: { readonly id: number; readonly offset: number; readonly isLast: boolean };
}

export interface Segment {
  readonly sourcePort: number;
  readonly destinationPort: number;
  readonly seq: number;
  readonly ack: number;
  readonly flags: number;
  readonly data: Buffer;
}

/** Ignores the length field: outgoing packets have no padding, and with segmentation offload they can exceed its range. */
export function parseIp(bytes: Buffer): IpPacket {
  return isVersion4(bytes) ? parseIpv4(bytes) : parseIpv6(bytes);
}

/** Never throws. */
export function destinationOf(bytes: Buffer): string {
  return isVersion4(bytes) ? bytes.toString('hex', 16, 20) : bytes.toString('hex', 24, 40);
}

function isVersion4(bytes: Buffer): boolean {
  return (bytes[0] ?? 0) >> 4 === 4;
}

function parseIpv4(bytes: Buffer): IpPacket {
  const packet = {
    destination: destinationOf(bytes),
    protocol: bytes.readUInt8(9),
    payload: bytes.subarray((bytes.readUInt8(0) & 0x0f) * 4),
  };
  const position = bytes.readUInt16BE(6);
  const offset = (position & 0x1fff) * 8;
  const isLast = (position & 0x2000) === 0;
  if (offset === 0 && isLast) return packet;
  return { ...packet, fragment: { id: bytes.readUInt16BE(4), offset, isLast } };
}

function parseIpv6(bytes: Buffer): IpPacket {
  const destination = destinationOf(bytes);
  const protocol = bytes.readUInt8(6);
  if (protocol !== protocols.ipv6Fragment) return { destination, protocol, payload: bytes.subarray(40) };
  const position = bytes.readUInt16BE(42);
  const fragment = { id: bytes.readUInt32BE(44), offset: position & 0xfff8, isLast: (position & 1) === 0 };
  return { destination, protocol: bytes.readUInt8(40), payload: bytes.subarray(48), fragment };
}

export function parseTcp(payload: Buffer): Segment {
  return {
    sourcePort: payload.readUInt16BE(0),
    destinationPort: payload.readUInt16BE(2),
    seq: payload.readUInt32BE(4),
    ack: payload.readUInt32BE(8),
    flags: payload.readUInt8(13),
    data: payload.subarray((payload.readUInt8(12) >> 4) * 4),
  };
}

/** For TCP and UDP alike. */
export function usesPort(payload: Buffer, port: number): boolean {
  return payload.readUInt16BE(0) === port || payload.readUInt16BE(2) === port;
}

export function addressInHex(address: string): string {
  if (isIPv4(address)) return Buffer.from(address.split('.').map(Number)).toString('hex');
  const expand = (groups: string): string =>
    groups.replaceAll(/(\w+):?/g, (_, group: string) => group.padStart(4, '0'));
  const [head = '', tail = ''] = address.split('::').map(expand);
  return head + tail.padStart(32 - head.length, '0');
}
