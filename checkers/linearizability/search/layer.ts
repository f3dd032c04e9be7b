// A set of configurations without dominated ones: those for which another configuration allows at least the same
// continuations. Configurations are found by hash but compared word by word, because a hash collision could cause a
// wrong verdict.

import type { CrashedUses } from './crashed-uses.ts';
import type { Effort } from './effort.ts';
import type { OpenOperations } from './open-operations.ts';
import { HEADER_WORDS, OVERWRITE } from './timeline.ts';

/** The state, or {@link DOMINATED} for a removed configuration. */
export const STATE = 0;
/** Progress of the expansion, see expansion.ts. */
export const MODE = 1;
/** Operations invoked before this event are older than the last overwrite. */
export const SINCE = 2;
/** The crashed operations used, as a number of {@link CrashedUses}. */
export const USES = 3;

export const DOMINATED = -1;

/** Configuration numbers restart at this value, so that they fit in 32 bits. */
const MAX_BASE = 2 ** 30;

/** The last operation placed, and the steps before it. */
export interface Step {
  /** For a crashed operation this is its class, since any member of the class may have run. */
  readonly rowOrClass: number;
  readonly isCrashed: boolean;
  /** Whether it comes before the last overwrite placed before it. */
  readonly isHidden: boolean;
  readonly before: Step | undefined;
}

export type LayerSnapshot = Readonly<Pick<Layer, 'data' | 'steps'>>;

export class Layer {
  readonly words: number;
  count = 0;
  /** Whether some of the configurations are removed, but still take their place. */
  hasDominated = false;
  /** The words of all configurations, one configuration after the other. */
  data: Int32Array;
  steps: (Step | undefined)[] = [];
  readonly #open: OpenOperations;
  readonly #uses: CrashedUses;
  readonly #effort: Effort;
  /** The first words of the bits of overwrites and observers. */
  readonly #overwrites: number;
  readonly #observers: number;
  /**
   * Hash chains: the first configuration by hash, and the next one with the same hash. The number of a configuration is its index
   * plus `#base`, which is larger than all numbers before the last `clear`, so that those end a chain.
   */
  #first = new Int32Array(64);
  #next = new Int32Array(32);
  #base = 1;

  constructor(open: OpenOperations, uses: CrashedUses, effort: Effort) {
    this.#open = open;
    this.#uses = uses;
    this.#effort = effort;
    [, this.#overwrites, this.#observers, this.words] = open.timeline.firstWord;
    this.data = new Int32Array(this.words * 32);
  }

  clear(): void {
    this.#base += this.count;
    this.count = 0;
    this.hasDominated = false;
    if (this.#base < MAX_BASE) return;
    this.#first.fill(0);
    this.#base = 1;
  }

  /** Adds a copy unless an existing configuration dominates it, and removes those that it dominates. */
  add(configuration: Int32Array, step: Step | undefined): void {
    const { count, words } = this;
    this.#effort.configurations++;
    if (count === this.#next.length) this.#grow();
    const { data } = this;
    const to = count * words;
    for (let i = 0; i < words; i++) data[to + i] = configuration[i] as number;
    const hash = this.#hash(to);
    const base = this.#base;
    let before = -1;
    let compared = 0;
    for (let i = (this.#first[hash] as number) - base; i >= 0; i = (this.#next[i] as number) - base) {
      const here = i * words;
      compared++;
      if (this.#isComparable(here, to)) {
        if (this.#dominates(here, to)) return;
        if (this.#dominates(to, here)) {
          data[here + STATE] = DOMINATED;
          this.hasDominated = true;
          if (before < 0) this.#first[hash] = this.#next[i] as number;
          else this.#next[before] = this.#next[i] as number;
          continue;
        }
      }
      before = i;
    }
    if (compared > 16) this.#effort.spend(compared >> 4);
    this.#next[count] = this.#first[hash] as number;
    this.#first[hash] = base + count;
    this.steps[this.count++] = step;
  }

  /**
   * If the operation is placed in every configuration, clears its bit in all of them and returns true. The
   * configurations remain distinct.
   */
  releaseBit(word: number, bit: number): boolean {
    const { data, words } = this;
    const end = this.count * words;
    this.#effort.spend(this.count);
    for (let at = word; at < end; at += words) if (((data[at] as number) & bit) === 0) return false;
    for (let at = word; at < end; at += words) (data[at] as number) &= ~bit;
    return true;
  }

  /**
   * Keeps the configurations that satisfy `isKept`, in order. None can be added until the layer is cleared.
   */
  keep(isKept: (at: number) => boolean): void {
    const { data, words, steps, count } = this;
    let kept = 0;
    for (let i = 0; i < count; i++) {
      if (data[i * words + STATE] === DOMINATED || !isKept(i * words)) continue;
      for (let word = 0; word < words; word++) data[kept * words + word] = data[i * words + word] as number;
      steps[kept++] = steps[i];
    }
    this.#base += count - kept;
    this.count = kept;
    this.hasDominated = false;
  }

  copy(): LayerSnapshot {
    return { data: this.data.slice(0, this.count * this.words), steps: this.steps.slice(0, this.count) };
  }

  restore({ data, steps }: LayerSnapshot): void {
    this.clear();
    while (this.data.length < data.length) this.#grow();
    this.data.set(data);
    this.steps = [...steps];
    this.count = steps.length;
  }

  #hash(at: number): number {
    const { data } = this;
    let hash =
      Math.imul(data[at + STATE] as number, 0x9e3779b1) ^ Math.imul(data[at + MODE] as number, 0x27d4eb2f);
    for (let i = HEADER_WORDS; i < this.#overwrites; i++) {
      hash = Math.imul((hash ^ (hash >>> 15)) + (data[at + i] as number), 0x85ebca6b);
    }
    return (hash ^ (hash >>> 13) ^ (hash >>> 22)) & (this.#first.length - 1);
  }

  #grow(): void {
    this.#effort.allocate(this.data.byteLength + this.#next.byteLength + this.#first.byteLength);
    this.data = doubled(this.data);
    this.#next = doubled(this.#next);
    this.#first = new Int32Array(2 * this.#first.length);
    for (let i = 0; i < this.count; i++) {
      if (this.data[i * this.words + STATE] === DOMINATED) continue;
      const hash = this.#hash(i * this.words);
      this.#next[i] = this.#first[hash] as number;
      this.#first[hash] = this.#base + i;
    }
  }

  /** Whether the states are equal and the same changes are placed. */
  #isComparable(a: number, b: number): boolean {
    const { data } = this;
    if (data[a + STATE] !== data[b + STATE] || data[a + MODE] !== data[b + MODE]) return false;
    for (let i = HEADER_WORDS; i < this.#overwrites; i++) if (data[a + i] !== data[b + i]) return false;
    return true;
  }

  /**
   * Whether every continuation of `b` is also possible for `a`. Conditions: `a` has placed all observers that `b` has;
   * its last overwrite is not older; `b` has placed all overwrites that `a` has; those that only `b` has placed are
   * older than the last overwrite of `a`, which can hide them; and `a` has used no more crashed operations.
   */
  #dominates(a: number, b: number): boolean {
    const { data } = this;
    const { word, bit, start } = this.#open.timeline;
    const since = data[a + SINCE] as number;
    if (since < (data[b + SINCE] as number)) return false;
    for (let i = this.#observers; i < this.words; i++)
      if ((data[b + i] as number) & ~(data[a + i] as number)) return false;
    let hasFewer = false;
    for (let i = this.#overwrites; i < this.#observers; i++) {
      if ((data[a + i] as number) & ~(data[b + i] as number)) return false;
      if (data[a + i] !== data[b + i]) hasFewer = true;
    }
    if (hasFewer) {
      for (const row of this.#open.rows[OVERWRITE]) {
        const at = word[row] as number;
        const isOnlyInB = (data[b + at] as number) & ~(data[a + at] as number) & (bit[row] as number);
        if (isOnlyInB !== 0 && (start[row] as number) >= since) return false;
      }
    }
    return this.#uses.isWithin(data[a + USES] as number, data[b + USES] as number);
  }
}

function doubled(array: Int32Array): Int32Array<ArrayBuffer> {
  const longer = new Int32Array(2 * array.length);
  longer.set(array);
  return longer;
}
