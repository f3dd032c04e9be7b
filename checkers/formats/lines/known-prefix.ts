// Recognizes a log line's prefix if it differs from an earlier one only in numbers, such as fractional seconds or a thread
// ID. Millions of lines match this way.

import { Buffer } from 'node:buffer';
import { OTHER } from './line-reader.ts';

const zero = 48;
const nine = 57;
const nanosOfDigit = Array.from({ length: 9 }, (_, place) => 10 ** (8 - place));

export class KnownPrefix {
  /** Up to the second. */
  readonly #head: Buffer;
  /** Each number is a 0. */
  readonly #tail: Buffer;
  readonly #hasFraction: boolean;
  /** The fraction of the second in the line that was recognized last. */
  nanos = 0;

  constructor(prefix: string, headLength: number) {
    const tail = prefix.slice(headLength);
    this.#head = Buffer.from(prefix.slice(0, headLength));
    this.#tail = Buffer.from(tail.replaceAll(/\d+/g, '0'));
    this.#hasFraction = headLength > 0 && /^[.,]\d/.test(tail);
  }

  /** Where the prefix of the line that begins at `start` ends; OTHER if it is another one. */
  endIn(bytes: Buffer, start: number): number {
    const head = this.#head;
    const tail = this.#tail;
    let at = start;
    for (let i = 0; i < head.length; i++) if (bytes[at++] !== head[i]) return OTHER;
    this.nanos = 0;
    for (let i = 0; i < tail.length; i++) {
      let byte = bytes[at++]!;
      if (tail[i] !== zero) {
        if (byte !== tail[i]) return OTHER;
        continue;
      }
      if (!isDigit(byte)) return OTHER;
      const isFraction = i === 1 && this.#hasFraction;
      for (let place = 0; isDigit(byte); place++) {
        if (isFraction && place < nanosOfDigit.length) this.nanos += (byte - zero) * nanosOfDigit[place]!;
        byte = bytes[at++]!;
      }
      at--;
    }
    return at;
  }
}

function isDigit(byte: number): boolean {
  return byte >= zero && byte <= nine;
}
