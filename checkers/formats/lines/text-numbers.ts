// Looks up strings in a dictionary by their bytes, so that repeated ones are not allocated again.

import type { Buffer } from 'node:buffer';
import type { Dictionary } from '../../history/value-dictionary.ts';

/** Strings of up to this many bytes are cached in a hash table. */
const maxCachedBytes = 12;
const slotBits = 12;

export class TextNumbers {
  readonly #dictionary: Dictionary;
  /** For each slot: a string's bytes packed into three numbers, its length, and its dictionary number. */
  readonly #cache = new Int32Array(5 << slotBits);

  constructor(dictionary: Dictionary) {
    this.#dictionary = dictionary;
  }

  of(bytes: Buffer, start: number, end: number): number {
    let a = 0;
    let b = 0;
    let c = 0;
    for (let at = start; at < end; at++) {
      c = (c << 8) | (b >>> 24);
      b = (b << 8) | (a >>> 24);
      a = (a << 8) | bytes[at]!;
    }
    return this.withLastBytes(bytes, start, end, a, b, c);
  }

  /**
   * Like {@link of}, for callers that have already packed the last 12 bytes: `a` holds the last four, `c` the
   * first four.
   */
  withLastBytes(bytes: Buffer, start: number, end: number, a: number, b: number, c: number): number {
    const length = end - start;
    const cache = this.#cache;
    const slot = 5 * (Math.imul(a ^ Math.imul(b, 0x9e3779b1) ^ c, 0x85ebca6b) >>> (32 - slotBits));
    const isKnown =
      cache[slot] === a && cache[slot + 1] === b && cache[slot + 2] === c && cache[slot + 3] === length;
    if (isKnown && length > 0) return cache[slot + 4]!;
    const id = this.#dictionary.intern(bytes.toString('utf8', start, end));
    if (length > maxCachedBytes) return id;
    cache[slot] = a;
    cache[slot + 1] = b;
    cache[slot + 2] = c;
    cache[slot + 3] = length;
    cache[slot + 4] = id;
    return id;
  }
}
