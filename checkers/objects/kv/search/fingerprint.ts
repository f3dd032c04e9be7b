// A 64-bit fingerprint of a configuration of the search. It is brought up to date only when it is needed, which is after a dead end.

import type { Key, Step } from './steps.ts';

/** Mixes a number of up to 53 bits, or NaN, into a 32-bit hash. */
export function mix(hash: number, number: number): number {
  const high = Number.isNaN(number) ? 0x5bd1e995 : Math.floor(number / 2 ** 32);
  return scramble(scramble(hash ^ number) ^ high);
}

function scramble(bits: number): number {
  const first = Math.imul(bits ^ (bits >>> 16), 0x85ebca6b);
  const second = Math.imul(first ^ (first >>> 13), 0xc2b2ae35);
  return ((second ^ (second >>> 16)) + 0x9e3779b9) | 0;
}

export class Fingerprint {
  #low = 0;
  #high = 0;
  readonly #changed: Key[] = [];

  constructor(keys: readonly Key[]) {
    for (const key of keys) {
      key.lowShare = key.highShare = 0;
      key.isShareStale = false;
      this.touch(key);
    }
  }

  /** Adds a required step to the done ones, or removes it. */
  toggle({ call, stamp, accesses }: Step): void {
    const detail = call === -1 ? stamp : (accesses[0]?.key.id ?? 0);
    this.#low ^= mix(mix(3, call), detail);
    this.#high ^= mix(mix(4, detail), call);
  }

  touch(key: Key): void {
    if (!key.isShareStale) this.#changed.push(key);
    key.isShareStale = true;
  }

  /** `revision`: the store's. */
  text(revision: number): string {
    for (const key of this.#changed) {
      const low = key.pending === 0 ? 0 : hashOf(5, key);
      const high = key.pending === 0 ? 0 : hashOf(6, key);
      this.#low ^= key.lowShare ^ low;
      this.#high ^= key.highShare ^ high;
      key.lowShare = low;
      key.highShare = high;
      key.isShareStale = false;
    }
    this.#changed.length = 0;
    return `${revision} ${this.#low} ${this.#high}`;
  }
}

function hashOf(seed: number, { id, state, optional }: Key): number {
  const { value, version, modRevision, minVersion, excluded, past } = state;
  let hash = mix(mix(mix(mix(mix(seed, id), value), version), modRevision), minVersion);
  hash = mix(mix(hash, excluded?.hash ?? 0), past?.hash ?? 0);
  return mix(hash, optional?.usedHash ?? 0);
}

/** A 40-bit number for an optional step. Their sum identifies the set that has been used. */
export function weightOf({ call }: Step): number {
  return (mix(7, call) >>> 0) * 2 ** 8 + (mix(8, call) >>> 24);
}
