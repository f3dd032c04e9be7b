// Lets a decoder read a stream as if it could block. A decoder is a generator, which yields when it needs more bytes. Pure.

import type { Json } from '../../checkers/json.ts';
import { maxMessageBytes, type Payload, tooLarge, UnreadableError } from './payload.ts';

export type Reading<Result = void> = Generator<void, Result, void>;

/** `end` is how many bytes of the stream it takes to deliver the payload. */
type Sink = (payload: Payload, end: number) => void;

export class Input {
  /** Added to the framing of each payload from now on. */
  framing: Json | undefined;
  /** The unread bytes are those from `#start` to `#end`. Bytes before `#end` never change, so views of them stay valid. */
  #buffer: Buffer = Buffer.alloc(0);
  #start = 0;
  #end = 0;
  #pushed = 0;
  #isDone = false;
  readonly #reading: Reading;
  readonly #target: Input | Sink;

  /** `target` is the outer input if this one's bytes are a part of its bytes, as an HTTP body is. */
  constructor(decode: (input: Input) => Reading, target: Input | Sink) {
    this.#target = target;
    this.#reading = decode(this);
  }

  /** Runs the decoder until it needs more, and throws what it throws. Once it has returned or thrown, bytes are ignored. */
  push(bytes: Buffer): void {
    if (this.#isDone) return;
    this.#append(bytes);
    this.#isDone = true;
    this.#isDone = this.#reading.next().done === true;
  }

  /**
   * Reports a message that ends with the last byte that was taken, or `bytesAgo` before that. A decoder must not wait for any later
   * byte first, since the receiver may act without it.
   */
  emit(payload: Payload, bytesAgo = 0): void {
    if (this.framing !== undefined)
      Object.assign(payload, { framing: { outer: this.framing, inner: payload.framing } });
    const after = this.available + bytesAgo;
    if (this.#target instanceof Input) this.#target.emit(payload, after);
    else this.#target(payload, this.#pushed - after);
  }

  get available(): number {
    return this.#end - this.#start;
  }

  /** Waits for `size` bytes, and returns all that are there without taking them. */
  *peek(size: number): Reading<Buffer> {
    yield* this.#require(size);
    return this.#buffer.subarray(this.#start, this.#end);
  }

  *take(size: number): Reading<Buffer> {
    yield* this.#require(size);
    this.#start += size;
    return this.#buffer.subarray(this.#start - size, this.#start);
  }

  /** Waits for one byte, and takes as many as are there, up to `maxSize`. */
  *takeSome(maxSize = Infinity): Reading<Buffer> {
    yield* this.#require(1);
    const start = this.#start;
    this.#start += Math.min(maxSize, this.available);
    return this.#buffer.subarray(start, this.#start);
  }

  /** Takes a line, and returns it as Latin-1 text without its LF or CRLF. */
  *takeLine(): Reading<string> {
    for (let searched = 0; ; searched = this.available) {
      const bytes = yield* this.peek(searched + 1);
      const end = bytes.indexOf(0x0a, searched);
      if (end === -1) continue;
      this.#start += end + 1;
      return bytes.toString('latin1', 0, bytes[end - 1] === 0x0d ? end - 1 : end);
    }
  }

  /** Hands the next `size` bytes to `inner` as they come, or skips them. The size has no limit. */
  *pass(size: number, inner?: Input): Reading {
    for (let left = size; left > 0;) {
      const piece = yield* this.takeSome(left);
      left -= piece.length;
      inner?.push(piece);
    }
  }

  *#require(size: number): Reading {
    if (!(size >= 0)) throw new RangeError(`${size} is not a size`);
    if (size > maxMessageBytes) throw new UnreadableError(tooLarge);
    while (this.available < size) yield;
  }

  #append(bytes: Buffer): void {
    const { available } = this;
    this.#pushed += bytes.length;
    if (available === 0) {
      this.#buffer = bytes;
      this.#start = 0;
      this.#end = bytes.length;
      return;
    }
    if (this.#end + bytes.length > this.#buffer.length) {
      // Doubling keeps the time linear if a large message arrives in small pieces.
      const larger = Buffer.allocUnsafe(2 * available + bytes.length);
      this.#end = this.#buffer.copy(larger, 0, this.#start, this.#end);
      this.#start = 0;
      this.#buffer = larger;
    }
    this.#end += bytes.copy(this.#buffer, this.#end);
  }
}
