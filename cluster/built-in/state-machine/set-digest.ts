// A digest of a set whose elements change one by one: only changed elements are read again. Equal sets have equal
// digests, whatever their history.

import { Digest } from './digest.ts';

type Lanes = readonly [low: number, high: number];

export class SetDigest<Key> {
  readonly #textOf: (key: Key) => string | undefined;
  /** The elements at the last digest. */
  readonly #known = new Map<Key, Lanes>();
  readonly #touched: Set<Key>;
  #low = 0;
  #high = 0;
  /** The last digest. */
  #hex = '';

  /** `textOf` returns an element's canonical text, or `undefined` if it is not in the set. */
  constructor(textOf: (key: Key) => string | undefined, keys: Iterable<Key>) {
    this.#textOf = textOf;
    this.#touched = new Set(keys);
  }

  /** Marks an element that was added, removed or changed. */
  touch(key: Key): void {
    this.#touched.add(key);
  }

  /** 16 hexadecimal digits. */
  hex(): string {
    if (this.#hex !== '' && this.#touched.size === 0) return this.#hex;
    for (const key of this.#touched) {
      this.#add(this.#known.get(key) ?? nothing, -1);
      const lanes = this.#lanesOf(key);
      this.#add(lanes ?? nothing, 1);
      if (lanes === undefined) this.#known.delete(key);
      else this.#known.set(key, lanes);
    }
    this.#touched.clear();
    this.#hex = new Digest().add(`${this.#known.size} ${this.#low} ${this.#high}`).hex;
    return this.#hex;
  }

  #add([low, high]: Lanes, sign: 1 | -1): void {
    this.#low = (this.#low + sign * low) | 0;
    this.#high = (this.#high + sign * high) | 0;
  }

  #lanesOf(key: Key): Lanes | undefined {
    const text = this.#textOf(key);
    if (text === undefined) return undefined;
    const [low, high] = new Digest().add(text).lanes;
    return [mixed(low), mixed(high)];
  }
}

const nothing: Lanes = [0, 0];

/** Makes every bit depend on every other, which summing requires (the finalizer of MurmurHash3). */
function mixed(lane: number): number {
  let x = lane ^ (lane >>> 16);
  x = Math.imul(x, 0x85ebca6b);
  x = Math.imul(x ^ (x >>> 13), 0xc2b2ae35);
  return x ^ (x >>> 16);
}
