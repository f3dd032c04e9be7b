// The configurations from which the depth-first search found no way on. They are found by hash but compared word by word, because a
// collision could cause a wrong verdict.

import type { Effort } from './effort.ts';

/** The words of an entry before its configuration: the next entry in its chain, its hash, and its length. */
const NEXT = 0;
const HASH = 1;
const LENGTH = 2;
const HEADER_WORDS = 3;
/** No entry begins at this position. */
const END = 0;

export class DeadEnds {
  readonly #effort: Effort;
  #entries = new Int32Array(1024);
  #used = END + 1;
  /** By hash, the position of the first entry of its chain. */
  #chains = new Int32Array(256);

  constructor(effort: Effort) {
    this.#effort = effort;
  }

  /** The configuration is the first `length` of the words. */
  has(words: Int32Array, length: number): boolean {
    const entries = this.#entries;
    const hash = hashOf(words, length);
    for (let at = this.#chains[hash & (this.#chains.length - 1)]!; at !== END; at = entries[at + NEXT]!) {
      if (entries[at + HASH] !== hash || entries[at + LENGTH] !== length) continue;
      let equal = 0;
      while (equal < length && entries[at + HEADER_WORDS + equal] === words[equal]) equal++;
      if (equal === length) return true;
    }
    return false;
  }

  add(words: Int32Array, length: number): void {
    while (this.#used + HEADER_WORDS + length > this.#entries.length) this.#grow();
    const at = this.#used;
    const entries = this.#entries;
    entries[at + HASH] = hashOf(words, length);
    entries[at + LENGTH] = length;
    for (let i = 0; i < length; i++) entries[at + HEADER_WORDS + i] = words[i]!;
    this.#used += HEADER_WORDS + length;
    this.#link(at);
  }

  #link(at: number): void {
    const chain = this.#entries[at + HASH]! & (this.#chains.length - 1);
    this.#entries[at + NEXT] = this.#chains[chain]!;
    this.#chains[chain] = at;
  }

  #grow(): void {
    this.#effort.allocate(this.#entries.byteLength + this.#chains.byteLength);
    const entries = new Int32Array(2 * this.#entries.length);
    entries.set(this.#entries);
    this.#entries = entries;
    this.#chains = new Int32Array(2 * this.#chains.length);
    for (let at = END + 1; at < this.#used; at += HEADER_WORDS + entries[at + LENGTH]!) this.#link(at);
  }
}

function hashOf(words: Int32Array, length: number): number {
  let hash = 0;
  for (let i = 0; i < length; i++) hash = Math.imul((hash ^ (hash >>> 15)) + words[i]!, 0x85ebca6b);
  return hash ^ (hash >>> 15);
}
