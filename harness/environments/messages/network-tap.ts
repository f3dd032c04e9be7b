// Shows the messages that the controller routes between nodes, each as a datagram.

import type { Json } from '../../../checkers/json.ts';
import type { NodeName } from '../../core/environment.ts';
import { realTime } from '../../core/time/run-time.ts';
import type { TrafficEvent, TrafficTap } from '../../core/traffic-tap.ts';

/** The messages are in memory anyway, so it has no limit. */
export class NetworkTap implements TrafficTap {
  readonly isImmediate = true;
  #events: TrafficEvent[] | undefined;
  #count = 0;

  async start(): Promise<void> {
    this.#events = [];
  }

  setLimit(maxBytes: number): void {
    if (maxBytes === 0) this.#events = undefined;
  }

  take(): readonly TrafficEvent[] {
    return this.#events?.splice(0) ?? [];
  }

  noteStart(node: NodeName): void {
    this.#events?.push({ kind: 'start', time: realTime.now(), node });
  }

  /** Returns a function to call each time that the message arrives. */
  noteSend(from: NodeName, to: NodeName, json: Json): (() => void) | undefined {
    if (this.#events === undefined) return undefined;
    const datagram = this.#count++;
    const bytes = Buffer.from(JSON.stringify(json));
    this.#events.push({ kind: 'send-datagram', time: realTime.now(), datagram, from, to, bytes });
    return () => this.#events?.push({ kind: 'deliver-datagram', time: realTime.now(), datagram });
  }
}
