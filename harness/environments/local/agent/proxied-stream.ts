// One direction of a proxied connection: reads from the source, holds the data as the link's rule
// requires, and writes it to the sink in order, followed by the source's end or reset.

import type { Socket } from 'node:net';
import type { Link } from './link.ts';
import type { StreamRecorder } from './traffic-recorder.ts';

/** When the buffer is full, the source is not read, which applies backpressure as TCP would. */
const maxHeldBytes = 64 * 1024;
/** A delay needs a larger buffer, or it would limit the rate: this is enough for 10 MB/s at 100 ms. */
const maxDelayedBytes = 1024 * 1024;

/** How the source ended: gracefully, or with a broken connection. */
export type Ending = 'end' | 'reset';

interface DelayedChunk {
  readonly dueAt: number;
  readonly chunk: Buffer;
}

export class ProxiedStream {
  readonly #link: Link;
  readonly #onReset: () => void;
  readonly #countsAsUse: boolean;
  readonly #recorder: StreamRecorder | undefined;
  #source: Socket | undefined;
  #sink: Socket | undefined;
  #held: DelayedChunk[] = [];
  #heldBytes = 0;
  #ending: Ending | undefined;
  /** The ending that was passed to the sink. */
  #forwardedEnding: Ending | undefined;
  #sinkIsFull = false;
  #timer: NodeJS.Timeout | undefined;

  /** `onReset` is called when the reset of the source reaches the sink; it must reset both sockets. */
  constructor(link: Link, onReset: () => void, countsAsUse: boolean, recorder?: StreamRecorder) {
    this.#link = link;
    this.#onReset = onReset;
    this.#countsAsUse = countsAsUse;
    this.#recorder = recorder;
  }

  readFrom(source: Socket): void {
    this.#source = source;
    source.on('data', (chunk: Buffer) => {
      this.#hold(chunk);
    });
    this.advance();
  }

  writeTo(sink: Socket): void {
    this.#sink = sink;
    sink.on('drain', () => {
      this.#sinkIsFull = false;
      this.advance();
    });
    this.advance();
  }

  /** A reset may follow an end, if the other side refuses further data. */
  sourceStopped(ending: Ending): void {
    if (this.#ending === 'reset') return;
    this.#ending = ending;
    this.advance();
  }

  /** Reads and writes what the rule allows now. */
  advance(): void {
    clearTimeout(this.#timer);
    const isDropping = this.#link.rule?.kind === 'drop';
    if (!isDropping) this.#deliver();
    // Before there is a sink the source is also read under a drop, to notice if it gives up.
    if (this.#mayRead(isDropping && this.#sink !== undefined)) this.#source?.resume();
    else this.#source?.pause();
  }

  close(): void {
    clearTimeout(this.#timer);
    this.#held = [];
    this.#heldBytes = 0;
    this.#recorder?.close();
  }

  #mayRead(isDropping: boolean): boolean {
    if (isDropping || this.#sinkIsFull || this.#sink?.writable === false) return false;
    const limit = this.#link.rule?.kind === 'delay' ? maxDelayedBytes : maxHeldBytes;
    return this.#heldBytes < limit;
  }

  #hold(chunk: Buffer): void {
    this.#recorder?.send(chunk);
    const last = this.#held.at(-1);
    // Jitter must not change the order.
    const dueAt = Math.max(performance.now() + this.#link.delayMs(), last?.dueAt ?? 0);
    this.#held.push({ dueAt, chunk });
    this.#heldBytes += chunk.length;
    this.advance();
  }

  #deliver(): void {
    const sink = this.#sink;
    if (sink === undefined) return;
    for (let head = this.#held[0]; head !== undefined; head = this.#held[0]) {
      if (!sink.writable) break;
      if (this.#sinkIsFull) return;
      // Data is not held back after its delay was removed.
      const waitMs = this.#link.rule?.kind === 'delay' ? head.dueAt - performance.now() : 0;
      if (waitMs > 0) return this.#wakeIn(waitMs);
      const granted = this.#link.take(head.chunk.length);
      if (granted === 0) return this.#wakeIn(this.#link.waitMs());
      this.#write(sink, head, granted);
    }
    this.#forwardEnding(sink);
  }

  #write(sink: Socket, { dueAt, chunk }: DelayedChunk, bytes: number): void {
    if (bytes === chunk.length) this.#held.shift();
    else this.#held[0] = { dueAt, chunk: chunk.subarray(bytes) };
    this.#heldBytes -= bytes;
    if (this.#countsAsUse) this.#link.use.carried(performance.now());
    this.#recorder?.deliver(bytes);
    this.#sinkIsFull = !sink.write(chunk.subarray(0, bytes));
  }

  #forwardEnding(sink: Socket): void {
    if (this.#ending === undefined || this.#ending === this.#forwardedEnding) return;
    this.#forwardedEnding = this.#ending;
    if (this.#ending === 'end') sink.end();
    else this.#onReset();
  }

  #wakeIn(waitMs: number): void {
    this.#timer = setTimeout(() => {
      this.advance();
    }, Math.ceil(waitMs));
  }
}
