// Recognizes a log line's prefix if it differs from an earlier one only in numbers, such as fractional seconds or a thread
// ID. Millions of lines match this way.

import { Buffer } from 'node:buffer';
import { FALLBACK } from './form-reader.ts';
import { maxPrefixLength } from './log-line.ts';

const zero = 48;
const nine = 57;
const nanosOfDigit = Array.from({ length: 9 }, (_, position) => 10 ** (8 - position));

export class KnownPrefix {
  /** The prefix up to and including the seconds of its timestamp. */
  readonly #head: Buffer;
  /** The rest of the prefix, with each number replaced by 0. */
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

  /**
   * The end of the prefix of the line that begins at `start`; FALLBACK if the line has a different prefix.
   */
  endIn(bytes: Buffer, start: number): number {
    const head = this.#head;
    const tail = this.#tail;
    let at = start;
    for (let i = 0; i < head.length; i++) if (bytes[at++] !== head[i]) return FALLBACK;
    this.nanos = 0;
    for (let i = 0; i < tail.length; i++) {
      let byte = bytes[at++]!;
      if (tail[i] !== zero) {
        if (byte !== tail[i]) return FALLBACK;
        continue;
      }
      if (!isDigit(byte)) return FALLBACK;
      const isFraction = i === 1 && this.#hasFraction;
      for (let position = 0; isDigit(byte); position++) {
        if (isFraction && position < nanosOfDigit.length)
          this.nanos += (byte - zero) * nanosOfDigit[position]!;
        byte = bytes[at++]!;
      }
      at--;
    }
    return at - start > maxPrefixLength ? FALLBACK : at;
  }
}

function isDigit(byte: number): boolean {
  return byte >= zero && byte <= nine;
}
