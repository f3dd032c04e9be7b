// Merges the captures of all nodes by time, and turns their packets into traffic events.
//
// A packet is captured behind its sender's traffic queue, and only the bridge lies between there and the receiver's firewall.
// It therefore counts as delivered at once, which is never too late.

import type { NodeName } from '../../harness/api/node.ts';
import { nanosPerMs } from '../../harness/core/time/clock.ts';
import { overflow, type TrafficEvent } from '../../harness/core/traffic-tap.ts';
import { probePort } from '../../harness/network/helper/protocol.ts';
import { arrivalBytes, type CaptureRecord } from './capture-records.ts';
import { CausalOrder, type Step } from './causal-order.ts';
import { EngineClock } from './engine-clock.ts';
import { Fragments } from './fragments.ts';
import { PacketTimes, type TimedPacket } from './packet-times.ts';
import {
  addressInHex,
  destinationOf,
  parseIp,
  parseTcp,
  protocols,
  udpHeaderBytes,
  usesPort,
} from './packets.ts';
import { TcpStreams } from './tcp-streams.ts';

export interface AddressedNode {
  readonly name: NodeName;
  readonly addresses: readonly string[];
}

interface Sender {
  readonly name: NodeName;
  readonly fragments: Fragments;
  readonly times: PacketTimes;
  /** Until then, a datagram may be from a process that has exited. Unlike a segment, it has no connection that would tell. */
  ambiguousUntil: number;
}

interface ProcessStart {
  /** How long the last process's packets may still wait in a traffic queue. */
  readonly maxQueueMs: number;
}

interface Entry extends Step {
  /** A packet that the node sent, or the start of its process. Absent for an arrival, which only orders the others. */
  readonly content?: Buffer | ProcessStart;
}

const lostOrder: TrafficEvent = {
  kind: 'gap',
  reason: "the order of packets was lost when the clock of the engine's host was set",
};

/** Takes times on the engine's monotonic clock. */
export class Recording {
  readonly clock: EngineClock = new EngineClock();
  maxBytes = 0;
  readonly #senders = new Map<NodeName, Sender>();
  readonly #nodeAt = new Map<string, NodeName>();
  readonly #tcp = new TcpStreams((event) => this.#emit(event));
  readonly #order = new CausalOrder<Entry>();
  #entries: Entry[] = [];
  #entryBytes = 0;
  #events: TrafficEvent[] = [];
  #datagramCount = 0;
  #hasEnded = false;

  constructor(nodes: readonly AddressedNode[]) {
    for (const { name, addresses } of nodes) {
      this.#senders.set(name, {
        name,
        fragments: new Fragments(),
        times: new PacketTimes(),
        ambiguousUntil: 0,
      });
      for (const address of addresses) this.#nodeAt.set(addressInHex(address), name);
    }
  }

  get hasEnded(): boolean {
    return this.#hasEnded;
  }

  /** Whether `take` would return everything up to this time. */
  hasReached(time: number): boolean {
    this.#advance();
    return Math.min(this.#watermark, this.#order.withheldSince) > time;
  }

  /** Adds the next record of the node's capture. */
  add(node: NodeName, record: CaptureRecord): void {
    if (this.#hasEnded) return;
    const { times, fragments } = this.#senders.get(node) as Sender;
    for (const packet of times.add(record)) this.#entries.push(this.#entryOf(node, packet));
    if (record.kind === 'departure') this.#entryBytes += record.bytes.length;
    if (this.#entryBytes + this.#tcp.heldBytes + fragments.heldBytes > this.maxBytes) this.end(overflow);
  }

  /** `time` is that of the node's latest record, a mark. */
  addStart(node: NodeName, time: number, content: ProcessStart): void {
    this.#entries.push({ node, time, content });
  }

  /** Ends the recording at the watermark. */
  end(gap: TrafficEvent): void {
    this.#advance();
    this.#emit(gap);
  }

  take(): readonly TrafficEvent[] {
    this.#advance();
    return this.#events.splice(0);
  }

  /** Every capture has reported everything before this time. */
  get #watermark(): number {
    return Math.min(...[...this.#senders.values()].map(({ times }) => times.completeUntil));
  }

  #entryOf(node: NodeName, { kind, bytes, ...times }: TimedPacket): Entry {
    const keyAt = (receiver: NodeName): string => `${receiver} ${bytes.toString('latin1', 0, arrivalBytes)}`;
    if (kind === 'arrival') return { node, ...times, receives: keyAt(node) };
    return { node, ...times, sends: this.#receivers(node, destinationOf(bytes)).map(keyAt), content: bytes };
  }

  #receivers(from: NodeName, destination: string): readonly NodeName[] {
    // The filter lets no other destination through, except for broadcasts and multicasts.
    const addressee = this.#nodeAt.get(destination);
    return (addressee === undefined ? [...this.#senders.keys()] : [addressee]).filter((to) => to !== from);
  }

  #advance(): void {
    const watermark = this.#watermark;
    const due = this.#entries.filter(({ time }) => time < watermark);
    this.#entries = this.#entries.filter(({ time }) => time >= watermark);
    for (const entry of due.toSorted((a, b) => a.time - b.time))
      for (const ordered of this.#order.add(entry)) this.#readEntry(ordered);
    if (this.#order.isStuckAt(watermark)) this.#emit(lostOrder);
  }

  #readEntry({ node, time, content }: Entry): void {
    if (content === undefined) return;
    const sender = this.#senders.get(node) as Sender;
    const converted = this.clock.convert(time);
    try {
      if (Buffer.isBuffer(content)) this.#readPacket(converted, sender, content);
      else this.#emitStart(converted, sender, content);
    } catch (error) {
      if (!(error instanceof RangeError)) throw error;
      this.#emit({ kind: 'gap', reason: `${node} sent a malformed packet` });
    }
  }

  #emitStart(time: number, sender: Sender, { maxQueueMs }: ProcessStart): void {
    // Doubled, because a busy machine drains its queues late.
    sender.ambiguousUntil = time + 2 * maxQueueMs * nanosPerMs;
    this.#emit({ kind: 'start', time, node: sender.name });
  }

  #readPacket(time: number, sender: Sender, bytes: Buffer): void {
    const { name: from, fragments } = sender;
    this.#entryBytes -= bytes.length;
    const packet = parseIp(bytes);
    const payload = fragments.add(time, packet);
    if (payload === undefined || usesPort(payload, probePort)) return;
    for (const to of this.#receivers(from, packet.destination)) {
      if (packet.protocol === protocols.tcp) this.#tcp.add(time, from, to, parseTcp(payload));
      else if (packet.protocol === protocols.udp)
        this.#emitDatagram(time, sender, to, payload.subarray(udpHeaderBytes));
    }
  }

  #emitDatagram(time: number, { name: from, ambiguousUntil }: Sender, to: NodeName, bytes: Buffer): void {
    if (time < ambiguousUntil) {
      this.#emit({
        kind: 'gap',
        reason: `${from} restarted while a network fault was delaying its datagrams`,
      });
      return;
    }
    const datagram = this.#datagramCount++;
    this.#emit({ kind: 'send-datagram', time, datagram, from, to, bytes });
    this.#emit({ kind: 'deliver-datagram', time, datagram });
  }

  #emit(event: TrafficEvent): void {
    if (this.#hasEnded) return;
    this.#events.push(event);
    if (event.kind !== 'gap') return;
    this.#hasEnded = true;
    this.#entries = [];
  }
}
