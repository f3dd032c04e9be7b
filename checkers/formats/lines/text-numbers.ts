// Looks up strings in a dictionary by their bytes, so that repeated ones are not allocated again.

import type { Buffer } from 'node:buffer';
import type { Dictionary } from '../../history/value-dictionary.ts';

/** Texts of up to 12 bytes are in a table of this many places. */
const shortBytes = 12;
const placeBits = 12;

export class TextNumbers {
  readonly #dictionary: Dictionary;
  /** For each place: the bytes of a text in three numbers, its length, and its number in the dictionary. */
  readonly #short = new Int32Array(5 << placeBits);

  constructor(dictionary: Dictionary) {
    this.#dictionary = dictionary;
  }

  of(bytes: Buffer, start: number, end: number): number {
    let [a, b, c] = [0, 0, 0];
    for (let at = start; at < end; at++) {
      c = (c << 8) | (b >>> 24);
      b = (b << 8) | (a >>> 24);
      a = (a << 8) | bytes[at]!;
    }
    return this.withLastBytes(bytes, start, end, a, b, c);
  }

  /** A variant for callers that have already read the last bytes: `a` has the last four, and `c` the first of them. */
  withLastBytes(bytes: Buffer, start: number, end: number, a: number, b: number, c: number): number {
    const length = end - start;
    const short = this.#short;
    const place = 5 * (Math.imul(a ^ Math.imul(b, 0x9e3779b1) ^ c, 0x85ebca6b) >>> (32 - placeBits));
    const isKnown =
      short[place] === a && short[place + 1] === b && short[place + 2] === c && short[place + 3] === length;
    if (isKnown && length > 0) return short[place + 4]!;
    const id = this.#dictionary.intern(bytes.toString('utf8', start, end));
    if (length <= shortBytes) short.set([a, b, c, length, id], place);
    return id;
  }
}
