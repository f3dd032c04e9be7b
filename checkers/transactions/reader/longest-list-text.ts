// The text of the longest list read from a key. Most reads are a prefix or an extension of it, so their bytes
// are only compared, and only new elements are parsed.

import { withCapacity } from '../transaction-table.ts';

export class LongestListText {
  /**
   * Each entry holds a byte and, in its upper bits, the number of elements up to it. A second column would
   * double the cost of a key.
   */
  #bytes = new Int32Array(96);
  length = 0;

  /** The number of bytes from `at`, after the opening bracket, that match this list. */
  commonLength(text: Uint8Array, at: number): number {
    const bytes = this.#bytes;
    const length = this.length;
    let i = 0;
    while (i < length && text[at + i] === (bytes[i]! & 0xff)) i++;
    return i;
  }

  /** The number of elements in the first `length` bytes. */
  countAt(length: number): number {
    return length === 0 ? 0 : this.#bytes[length - 1]! >>> 8;
  }

  /** Whether an element ends after `length` bytes. */
  endsElementAt(length: number): boolean {
    return length === this.length || isSeparator(this.#bytes[length]! & 0xff);
  }

  /** Copies the additional bytes of a longer list, which has `count` elements up to `to`. */
  extend(text: Uint8Array, from: number, to: number, count: number): void {
    const length = to - from;
    this.#bytes = withCapacity(this.#bytes, length);
    for (let i = this.length; i < length; i++) this.#bytes[i] = (count << 8) | text[from + i]!;
    this.length = length;
  }
}

/** Space and comma. */
export function isSeparator(byte: number): boolean {
  return byte === 32 || byte === 44;
}
