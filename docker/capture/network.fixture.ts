// Builds the packets of two nodes: a at 10.0.0.1, and b at 10.0.0.2.

import { protocols, tcpFlags } from './packets.ts';

type Side = 'a' | 'b';
type BySide<T> = Readonly<Record<Side, T>>;

export interface Packet {
  readonly from: Side;
  readonly bytes: Buffer;
}

const peerOf = { a: 'b', b: 'a' } as const;
const hosts = { a: 1, b: 2 };
const ports = { a: 40_000, b: 9000 };

function ipv4(from: Side, host: number, protocol: number, payload: Buffer, fragmentField = 0): Packet {
  const header = Buffer.from([
    0x45,
    0,
    0,
    0,
    0,
    7,
    0,
    0,
    64,
    protocol,
    0,
    0,
    10,
    0,
    0,
    hosts[from],
    10,
    0,
    0,
    host,
  ]);
  header.writeUInt16BE(fragmentField, 6);
  return { from, bytes: Buffer.concat([header, payload]) };
}

export function segment(from: Side, flags: number, seq: number, ack: number, text = ''): Packet {
  const header = Buffer.alloc(32);
  header.writeUInt16BE(ports[from], 0);
  header.writeUInt16BE(ports[peerOf[from]], 2);
  header.writeUInt32BE(seq % 2 ** 32, 4);
  header.writeUInt32BE(ack % 2 ** 32, 8);
  header.set([(header.length / 4) << 4, flags], 12);
  return ipv4(from, hosts[peerOf[from]], protocols.tcp, Buffer.concat([header, Buffer.from(text)]));
}

/** A whole datagram to 10.0.0.`host`. */
export function datagram(text: string, host: number): Buffer {
  return ipv4('a', host, protocols.udp, Buffer.concat([Buffer.alloc(8), Buffer.from(text)])).bytes;
}

/** A datagram from a, in fragments of 8 bytes. */
export function udpFragments(text: string, port: number = ports.b, host: number = hosts.b): Packet[] {
  const whole = Buffer.concat([Buffer.alloc(8), Buffer.from(text)]);
  whole.writeUInt16BE(port, 2);
  const count = Math.ceil(whole.length / 8);
  return Array.from({ length: count }, (_, i) =>
    ipv4('a', host, protocols.udp, whole.subarray(8 * i, 8 * i + 8), i < count - 1 ? i | 0x2000 : i),
  );
}

/**
 * Connections from a to b, one after the other on the same ports. Each side sends random slices of its text until all of it has
 * passed, as loss, reordering and retransmission would. Any earlier packet may come again, even during a later connection.
 * `readableBytes` is how much both sides could have read in total after a packet.
 */
export function conversation(
  texts: readonly BySide<string>[],
  firstSeqs: BySide<number>,
  choose: (count: number) => number,
): readonly (Packet & { readonly readableBytes: number })[] {
  const { syn, ack, fin } = tcpFlags;
  const packets: (Packet & { readableBytes: number })[] = [];
  let readableBytes = 0;
  const send = (packet: Packet): void => {
    packets.push({ ...packet, readableBytes });
    if (choose(4) === 0) send(packets[choose(packets.length)] as Packet);
  };
  for (const [index, text] of texts.entries()) {
    const seqAt = (side: Side, offset: number): number => firstSeqs[side] + 100 * index + 1 + offset;
    send(segment('a', syn, seqAt('a', -1), 0));
    send(segment('b', syn | ack, seqAt('b', -1), seqAt('a', 0)));
    // The FIN is at the offset behind the text.
    const passed = { a: new Set<number>(), b: new Set<number>() };
    const next = { a: 0, b: 0 };
    while (next.a <= text.a.length || next.b <= text.b.length) {
      const from = choose(2) === 0 ? 'a' : 'b';
      const [peer, { length }] = [peerOf[from], text[from]];
      const start = Math.min(length, Math.max(0, next[from] - 10 + choose(30)));
      const end = Math.min(length + 1, start + 1 + choose(20));
      for (let offset = start; offset < end; offset++) passed[from].add(offset);
      for (; passed[from].has(next[from]); next[from]++) if (next[from] < length) readableBytes++;
      const flags = end > length ? ack | fin : ack;
      send(
        segment(
          from,
          flags,
          seqAt(from, start),
          seqAt(peer, choose(next[peer] + 1)),
          text[from].slice(start, end),
        ),
      );
    }
  }
  return packets;
}
