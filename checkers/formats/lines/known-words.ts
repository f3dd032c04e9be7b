// Finds which of a few words of up to 7 letters is at a position, by comparing two numbers instead of each byte.

import { Buffer } from 'node:buffer';

export class KnownWords {
  /** The length of each word, including its terminator. */
  readonly lengths: readonly number[];
  /** For each word, the first four and the next four bytes: a mask and the value under it. */
  readonly #bytes: Int32Array;

  /** `end`: the character after each word, or nothing. */
  constructor(words: readonly string[], end: string) {
    this.lengths = words.map((word) => word.length + end.length);
    this.#bytes = Int32Array.from(
      words.flatMap((word) => {
        const [mask, text] = [Buffer.alloc(8), Buffer.alloc(8)];
        mask.fill(0xff, 0, text.write(word + end));
        return [mask.readInt32LE(0), text.readInt32LE(0), mask.readInt32LE(4), text.readInt32LE(4)];
      }),
    );
  }

  /** The index of the word at `at`, or -1. `likely` is compared first. */
  find(view: DataView, at: number, likely: number): number {
    if (at + 8 > view.byteLength) return -1;
    const first = view.getInt32(at, true);
    const next = view.getInt32(at + 4, true);
    const bytes = this.#bytes;
    const size = this.lengths.length;
    for (let tried = 0, word = likely; tried < size; tried++, word++) {
      if (word >= size) word = 0;
      const i = 4 * word;
      if ((first & bytes[i]!) === bytes[i + 1] && (next & bytes[i + 2]!) === bytes[i + 3]) return word;
    }
    return -1;
  }
}
