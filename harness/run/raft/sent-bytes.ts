// Counts the bytes that each node is sent by the others, whether or not they can be decoded.

import type { NodeName } from '../../core/environment.ts';
import { nanosPerSecond } from '../../core/time/clock.ts';
import type { TrafficEvent } from '../../core/traffic-tap.ts';

/** The bytes of up to a second. */
interface Bucket {
  readonly from: number;
  bytes: number;
}

export class SentBytes {
  readonly #receivers = new Map<number, NodeName>();
  readonly #buckets = new Map<NodeName, Bucket[]>();

  observe(event: TrafficEvent): void {
    if (event.kind === 'open') this.#receivers.set(event.stream, event.to);
    else if (event.kind === 'close') this.#receivers.delete(event.stream);
    else if (event.kind === 'send') this.#add(this.#receivers.get(event.stream), event.time, event.bytes);
    else if (event.kind === 'send-datagram') this.#add(event.to, event.time, event.bytes);
  }

  /** It may leave out the first second. */
  to(node: NodeName, since: number): number {
    const buckets = this.#buckets.get(node) ?? [];
    return buckets.filter(({ from }) => from >= since).reduce((sum, { bytes }) => sum + bytes, 0);
  }

  #add(node: NodeName | undefined, time: number, { length }: Buffer): void {
    if (node === undefined) return;
    const buckets = this.#buckets.get(node) ?? [];
    const last = buckets.at(-1);
    if (last !== undefined && time < last.from + nanosPerSecond) last.bytes += length;
    else buckets.push({ from: time, bytes: length });
    this.#buckets.set(node, buckets);
  }
}
