// Turns the TCP segments of all nodes, in the order in which they were sent, into streams.
//
// Each distinct SYN-ACK opens a connection, since it has the initial sequence numbers of both sides. A process that was dead by
// then cannot have sent anything on it. Several connections may have the same ports, and are told apart by their numbers.

import type { NodeName } from '../../harness/api/node.ts';
import { nanosPerSecond } from '../../harness/core/time/clock.ts';
import type { TrafficEvent } from '../../harness/core/traffic-tap.ts';
import { type Segment, tcpFlags } from './packets.ts';
import { Reassembly } from './reassembly.ts';

/** How long a silent connection is remembered after its end. Linux retransmits at least every two minutes. */
const lingerNanos = 150 * nanosPerSecond;
const sweepIntervalNanos = 10 * nanosPerSecond;
const maxConnections = 200_000;

interface Stream {
  readonly id: number;
  readonly from: NodeName;
  /** The sequence number of its first byte. */
  readonly firstSeq: number;
  readonly reassembly: Reassembly;
  /** Known from its FIN. */
  size: number | undefined;
}

interface Connection {
  readonly streams: readonly [Stream, Stream];
  lastTime: number;
  /** A reset closes no stream at once: a firewall may have forged it or may drop it, and data may still be queued. */
  isReset: boolean;
}

export class TcpStreams {
  /** The size of the data that waits for an earlier segment. */
  heldBytes = 0;
  readonly #emit: (event: TrafficEvent) => void;
  /** By nodes and ports, oldest first. */
  readonly #connections = new Map<string, readonly Connection[]>();
  #openedCount = 0;
  #forgottenCount = 0;
  #sweptAt = 0;

  constructor(emit: (event: TrafficEvent) => void) {
    this.#emit = emit;
  }

  add(time: number, from: NodeName, to: NodeName, segment: Segment): void {
    if (time - this.#sweptAt > sweepIntervalNanos) this.#sweep(time);
    const { flags, data } = segment;
    const source = `${from}:${segment.sourcePort}`;
    const destination = `${to}:${segment.destinationPort}`;
    const key = from < to ? `${source} ${destination}` : `${destination} ${source}`;
    const candidates = this.#connections.get(key) ?? [];
    if (flags & tcpFlags.rst) {
      for (const connection of candidates) connection.isReset = true;
    } else if (flags & tcpFlags.syn) {
      if (data.length > 0) this.#emit({ kind: 'gap', reason: `${from} uses TCP Fast Open` });
      else if (flags & tcpFlags.ack && !candidates.some((known) => isOpenedBy(known, from, segment)))
        this.#connections.set(key, [...candidates, this.#open(time, to, from, segment)]);
    } else {
      const connection = closestConnection(candidates, from, segment);
      if (connection !== undefined) this.#addData(time, connection, from, segment);
      else if (data.length > 0)
        this.#emit({
          kind: 'gap',
          reason: `the capture missed part of a connection between ${from} and ${to}`,
        });
    }
  }

  #open(time: number, caller: NodeName, callee: NodeName, { seq, ack, sourcePort }: Segment): Connection {
    const number = this.#openedCount++;
    if (this.#openedCount - this.#forgottenCount > maxConnections)
      this.#emit({ kind: 'gap', reason: 'the nodes opened more connections than could be tracked' });
    const open = (id: number, from: NodeName, to: NodeName, firstSeq: number): Stream => {
      this.#emit({ kind: 'open', stream: id, from, to, port: sourcePort });
      return { id, from, firstSeq, reassembly: new Reassembly(), size: undefined };
    };
    return {
      streams: [open(2 * number, caller, callee, ack), open(2 * number + 1, callee, caller, seq + 1)],
      lastTime: time,
      isReset: false,
    };
  }

  #addData(time: number, connection: Connection, from: NodeName, { seq, flags, data }: Segment): void {
    connection.lastTime = time;
    connection.isReset = false;
    const [stream] = streamsFrom(connection, from);
    if (isClosed(stream)) return;
    const { id, reassembly } = stream;
    const offset = offsetIn(stream, seq);
    this.heldBytes -= reassembly.heldBytes;
    const added = reassembly.add(offset, data);
    this.heldBytes += reassembly.heldBytes;
    for (const bytes of added) {
      this.#emit({ kind: 'send', time, stream: id, bytes });
      this.#emit({ kind: 'deliver', time, stream: id, size: bytes.length });
    }
    if (flags & tcpFlags.fin) stream.size = offset + data.length;
    if (isClosed(stream)) this.#emit({ kind: 'close', stream: id });
  }

  #sweep(time: number): void {
    this.#sweptAt = time;
    const isOver = ({ lastTime, isReset, streams }: Connection): boolean =>
      time - lastTime > lingerNanos && (isReset || streams.every(isClosed));
    for (const [key, connections] of this.#connections) {
      if (!connections.some(isOver)) continue;
      for (const connection of connections.filter(isOver)) this.#forget(connection);
      const remaining = connections.filter((connection) => !isOver(connection));
      if (remaining.length === 0) this.#connections.delete(key);
      else this.#connections.set(key, remaining);
    }
  }

  #forget({ streams }: Connection): void {
    this.#forgottenCount++;
    for (const stream of streams) {
      this.heldBytes -= stream.reassembly.heldBytes;
      if (!isClosed(stream)) this.#emit({ kind: 'close', stream: stream.id });
    }
  }
}

function isClosed({ reassembly, size }: Stream): boolean {
  return reassembly.length === size;
}

/** The node's own stream, and then its peer's. */
function streamsFrom({ streams }: Connection, node: NodeName): readonly [Stream, Stream] {
  return streams[0].from === node ? streams : [streams[1], streams[0]];
}

/** Sequence numbers wrap around, so this is the offset that is nearest to the stream's end. */
function offsetIn({ firstSeq, reassembly: { length } }: Stream, seq: number): number {
  return length + ((seq - firstSeq - length) | 0);
}

function isOpenedBy(connection: Connection, from: NodeName, { seq, ack }: Segment): boolean {
  const [own, peer] = streamsFrom(connection, from);
  return offsetIn(own, seq + 1) === 0 && offsetIn(peer, ack) === 0;
}

function closestConnection(
  candidates: readonly Connection[],
  from: NodeName,
  segment: Segment,
): Connection | undefined {
  let closest: Connection | undefined;
  let minDistance = Infinity;
  for (const connection of candidates) {
    const [own, peer] = streamsFrom(connection, from);
    const offset = offsetIn(own, segment.seq);
    if (offset < 0 || offset + segment.data.length > (own.size ?? Infinity)) continue;
    // Only what the peer has sent can be acknowledged. Its FIN counts as a byte.
    const acknowledged = offsetIn(peer, segment.ack);
    if (acknowledged < 0 || acknowledged > peer.reassembly.length + Number(isClosed(peer))) continue;
    const distance = Math.abs(offset - own.reassembly.length);
    if (distance > minDistance) continue;
    closest = connection;
    minDistance = distance;
  }
  return closest;
}
