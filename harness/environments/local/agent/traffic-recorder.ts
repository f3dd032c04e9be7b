// Keeps a copy of what the proxies carry, until the controller takes it.

import type { Address, Link, NodeName } from '../../../core/environment.ts';
import { overflow } from '../../../core/traffic-tap.ts';
import type { RecordedEvent, ReplyTo } from '../agent-protocol.ts';

/** The calls for one direction of a connection. */
export interface StreamRecorder {
  open(link: Link): void;
  send(bytes: Buffer): void;
  deliver(size: number): void;
  close(): void;
}

const now = (): number => Number(process.hrtime.bigint());

export class TrafficRecorder {
  /** 0 records nothing. */
  maxBytes = 0;
  /** Called for each connection that a proxy accepts while the recording lasts. */
  onConnection: ((target: Address) => void) | undefined;
  #events: RecordedEvent[] = [];
  #chunks: Buffer[] = [];
  #size = 0;
  #connections = 0;

  /** The streams of the caller and the callee; none while nothing is recorded. */
  addConnection(target: Address): readonly StreamRecorder[] {
    if (this.maxBytes === 0) return [];
    this.onConnection?.(target);
    const number = this.#connections++;
    return [this.#streamRecorder(2 * number, target), this.#streamRecorder(2 * number + 1, target)];
  }

  noteStart(node: NodeName): void {
    this.add({ kind: 'start', time: now(), node });
  }

  add(event: RecordedEvent): void {
    if (this.maxBytes > 0) this.#events.push(event);
    if (event.kind === 'gap') this.maxBytes = 0;
  }

  take(): ReplyTo<'take-traffic'> {
    this.#size = 0;
    return {
      events: this.#events.splice(0),
      bytes: Buffer.concat(this.#chunks.splice(0)).toString('base64'),
    };
  }

  #streamRecorder(stream: number, { port }: Address): StreamRecorder {
    return {
      open: ({ from, to }) => this.add({ kind: 'open', stream, from, to, port }),
      send: (bytes) => {
        this.#size += bytes.length;
        if (this.#size > this.maxBytes) return this.add(overflow);
        this.#chunks.push(bytes);
        this.add({ kind: 'send', time: now(), stream, size: bytes.length });
      },
      deliver: (size) => this.add({ kind: 'deliver', time: now(), stream, size }),
      close: () => this.add({ kind: 'close', stream }),
    };
  }
}
