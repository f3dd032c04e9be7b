// Merges the captures of all nodes by the kernel's time, and turns their packets into traffic events.
//
// A packet is captured behind its sender's traffic queue, and only the bridge lies between there and the receiver's firewall.
// It therefore counts as delivered at once, which is never too late.

import type { NodeName } from '../../harness/api/node.ts';
import { nanosPerMs } from '../../harness/core/time/clock.ts';
import { overflow, type TrafficEvent } from '../../harness/core/traffic-tap.ts';
import { probePort } from '../../harness/network/helper/protocol.ts';
import { EngineClock } from './engine-clock.ts';
import { Fragments } from './fragments.ts';
import { addressInHex, parseIp, parseTcp, protocols, udpHeaderBytes, usesPort } from './packets.ts';
import { TcpStreams } from './tcp-streams.ts';

export interface AddressedNode {
  readonly name: NodeName;
  readonly addresses: readonly string[];
}

interface Sender {
  readonly name: NodeName;
  readonly fragments: Fragments;
  lastTick: number;
  /** Until then, a datagram may be from a process that has exited. Unlike a segment, it has no connection that would tell. */
  ambiguousUntil: number;
}

interface ProcessStart {
  /** How long the last process's packets may still wait in a traffic queue. */
  readonly maxQueueMs: number;
}

interface Entry {
  readonly time: number;
  readonly sender: Sender;
  readonly content: Buffer | ProcessStart;
}

/** Takes times on the engine's clock. */
export class Recording {
  readonly clock: EngineClock = new EngineClock();
  maxBytes = 0;
  readonly #senders = new Map<NodeName, Sender>();
  readonly #nodeAt = new Map<string, NodeName>();
  readonly #tcp = new TcpStreams((event) => this.#emit(event));
  #entries: Entry[] = [];
  #entryBytes = 0;
  #events: TrafficEvent[] = [];
  #datagramCount = 0;
  #hasEnded = false;

  constructor(nodes: readonly AddressedNode[]) {
    for (const { name, addresses } of nodes) {
      this.#senders.set(name, { name, fragments: new Fragments(), lastTick: -Infinity, ambiguousUntil: 0 });
      for (const address of addresses) this.#nodeAt.set(addressInHex(address), name);
    }
  }

  get hasEnded(): boolean {
    return this.#hasEnded;
  }

  /** Every capture has reported everything before this time. */
  get watermark(): number {
    return Math.min(...[...this.#senders.values()].map(({ lastTick }) => lastTick));
  }

  /** Adds an IP packet that the node sent, or the start of its process. */
  add(node: NodeName, time: number, content: Buffer | ProcessStart): void {
    if (this.#hasEnded) return;
    const sender = this.#senders.get(node) as Sender;
    // A packet that follows a tick had not left by then, even if it already had its timestamp.
    this.#entries.push({ time: Math.max(time, sender.lastTick), sender, content });
    if (Buffer.isBuffer(content)) this.#entryBytes += content.length;
    if (this.#entryBytes + this.#tcp.heldBytes + sender.fragments.heldBytes > this.maxBytes)
      this.end(overflow);
  }

  tick(node: NodeName, time: number): void {
    (this.#senders.get(node) as Sender).lastTick = time;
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

  #advance(): void {
    const { watermark } = this;
    const due = this.#entries.filter(({ time }) => time < watermark);
    this.#entries = this.#entries.filter(({ time }) => time >= watermark);
    for (const { time, sender, content } of due.toSorted((a, b) => a.time - b.time)) {
      const converted = this.clock.convert(time);
      try {
        if (Buffer.isBuffer(content)) this.#readPacket(converted, sender, content);
        else this.#emitStart(converted, sender, content);
      } catch (error) {
        if (!(error instanceof RangeError)) throw error;
        this.#emit({ kind: 'gap', reason: `${sender.name} sent a malformed packet` });
      }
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
    // The filter lets no other destination through, except for broadcasts and multicasts.
    const addressee = this.#nodeAt.get(packet.destination);
    for (const to of addressee === undefined ? this.#senders.keys() : [addressee]) {
      if (to === from) continue;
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
