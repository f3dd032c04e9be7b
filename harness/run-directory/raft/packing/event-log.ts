// A list of Raft's events, packed outside the JavaScript heap. An event takes about 35 bytes. Pure.

import type { RaftEvent, RaftMessage, Transfer } from '../../../../checkers/raft/events.ts';
import { Bytes } from './bytes.ts';
import { Packer } from './packer.ts';

const eventsPerBlock = 4_096;

interface Block {
  readonly times: Float64Array;
  readonly offsets: Uint32Array;
  bytes: Bytes;
}

type Writable<T> = { -readonly [Member in keyof T]: T[Member] };

export class EventLog {
  length = 0;
  readonly #packer = new Packer(['id', 'hash', 'bytesHash']);
  readonly #blocks: Block[] = [];
  /** The bytes of the block that is not full yet. */
  readonly #open = new Bytes();

  /** Returns the event's index. */
  add(event: RaftEvent): number {
    const { kind, time, node } = event;
    return this.#append(
      time,
      kind === 'start' ? [kind, node] : [kind, node, event.peer, event.message, event.channel ?? null],
    );
  }

  /** Adds the `receive` of the `send` that has the index `sentAs`. */
  addArrival(time: number, sentAs: number): void {
    this.#append(time, [sentAs]);
  }

  timeAt(index: number): number {
    return this.#blockOf(index).times[index % eventsPerBlock] as number;
  }

  /** A new object, whose time is counted from `origin`. */
  at(index: number, origin = 0): RaftEvent {
    return this.#unpack(index, Math.round(this.timeAt(index) - origin));
  }

  #unpack(index: number, time: number): RaftEvent {
    const { bytes, offsets } = this.#blockOf(index);
    bytes.position = offsets[index % eventsPerBlock] as number;
    const kind = this.#packer.unpack(bytes) as RaftEvent['kind'] | number;
    if (typeof kind === 'number') return this.#arrivalOf(kind, time);
    const node = this.#packer.unpack(bytes) as string;
    if (kind === 'start') return { kind, time, node };
    const peer = this.#packer.unpack(bytes) as string;
    const message = this.#packer.unpack(bytes) as RaftMessage;
    const channel = this.#packer.unpack(bytes) as number | null;
    return channel === null
      ? { kind, time, node, peer, message }
      : { kind, time, node, peer, message, channel };
  }

  #arrivalOf(sentAs: number, time: number): Transfer {
    const event = this.#unpack(sentAs, time) as Writable<Transfer>;
    [event.node, event.peer] = [event.peer, event.node];
    event.kind = 'receive';
    event.sentAs = sentAs;
    return event;
  }

  #append(time: number, values: readonly unknown[]): number {
    const slot = this.length % eventsPerBlock;
    if (slot === 0)
      this.#blocks.push({
        times: new Float64Array(eventsPerBlock),
        offsets: new Uint32Array(eventsPerBlock),
        bytes: this.#open,
      });
    const block = this.#blockOf(this.length);
    block.times[slot] = time;
    block.offsets[slot] = this.#open.length;
    for (const value of values) this.#packer.pack(this.#open, value);
    if (slot === eventsPerBlock - 1) block.bytes = this.#open.take();
    return this.length++;
  }

  #blockOf(index: number): Block {
    return this.#blocks[Math.floor(index / eventsPerBlock)] as Block;
  }
}
