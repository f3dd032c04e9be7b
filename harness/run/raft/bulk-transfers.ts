// Notices when a node is sent bulk data, such as a snapshot, whether or not it can be decoded.

import type { NodeName } from '../../core/environment.ts';
import { nanosPerSecond } from '../../core/time/clock.ts';
import type { TrafficEvent } from '../../core/traffic-tap.ts';

/** Far more than heartbeats and gossip take. */
const minBytesPerSecond = 1e6;

interface Second {
  readonly from: number;
  bytes: number;
}

export class BulkTransfers {
  readonly #receivers = new Map<number, NodeName>();
  readonly #seconds = new Map<NodeName, Second>();
  readonly #lastTimes = new Map<NodeName, number>();

  observe(event: TrafficEvent): void {
    if (event.kind === 'open') this.#receivers.set(event.stream, event.to);
    else if (event.kind === 'close') this.#receivers.delete(event.stream);
    else if (event.kind === 'send') this.#add(this.#receivers.get(event.stream), event.time, event.bytes);
    else if (event.kind === 'send-datagram') this.#add(event.to, event.time, event.bytes);
  }

  /** When the node was last sent bulk data; `-Infinity` if it never was. */
  lastTimeTo(node: NodeName): number {
    return this.#lastTimes.get(node) ?? -Infinity;
  }

  #add(node: NodeName | undefined, time: number, { length }: Buffer): void {
    if (node === undefined) return;
    const last = this.#seconds.get(node);
    const second = last !== undefined && time < last.from + nanosPerSecond ? last : { from: time, bytes: 0 };
    second.bytes += length;
    this.#seconds.set(node, second);
    if (second.bytes >= minBytesPerSecond) this.#lastTimes.set(node, time);
  }
}
