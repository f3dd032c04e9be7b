// Notices when a node is sent bulk data, such as a snapshot, whether or not it can be decoded.

import { pushTo } from '../../../../checkers/push-to.ts';
import type { NodeName } from '../../../core/environment.ts';
import { nanosPerSecond } from '../../../core/time/clock.ts';
import type { TrafficEvent } from '../../../core/traffic-tap.ts';

/** Far more than heartbeats and gossip take. */
const minBytesPerSecond = 100e3;

export interface BulkData {
  readonly bytes: number;
  /** `-Infinity` if there was none. */
  readonly lastSentAt: number;
}

/** The bytes of up to a second. */
interface Second {
  readonly from: number;
  lastSentAt: number;
  bytes: number;
}

export class BulkTransfers {
  readonly #receivers = new Map<number, NodeName>();
  readonly #seconds = new Map<NodeName, Second[]>();

  observe(event: TrafficEvent): void {
    if (event.kind === 'open') this.#receivers.set(event.stream, event.to);
    else if (event.kind === 'close') this.#receivers.delete(event.stream);
    else if (event.kind === 'send') this.#add(this.#receivers.get(event.stream), event.time, event.bytes);
    else if (event.kind === 'send-datagram') this.#add(event.to, event.time, event.bytes);
  }

  /** It may leave out the first second. */
  to(node: NodeName, since: number): BulkData {
    const seconds = this.#seconds.get(node) ?? [];
    const busy = seconds.filter(({ from, bytes }) => from >= since && bytes >= minBytesPerSecond);
    return {
      bytes: busy.reduce((sum, { bytes }) => sum + bytes, 0),
      lastSentAt: busy.at(-1)?.lastSentAt ?? -Infinity,
    };
  }

  #add(node: NodeName | undefined, time: number, { length }: Buffer): void {
    if (node === undefined) return;
    const last = this.#seconds.get(node)?.at(-1);
    if (last === undefined || time >= last.from + nanosPerSecond) {
      pushTo(this.#seconds, node, { from: time, lastSentAt: time, bytes: length });
      return;
    }
    last.bytes += length;
    last.lastSentAt = time;
  }
}
