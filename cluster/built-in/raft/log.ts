// The log of one node in memory. It has no gaps and starts after its base: the last entry that was compacted because a
// snapshot covers it (§7), or index 0. All decisions are in rules.ts.

import { assert } from './assert.ts';
import type { appendLimits } from './limits.ts';
import type { Entry, Index, Term } from './messages.ts';

/** A compacted entry, of which only index and term are known. */
export interface LogBase {
  readonly index: Index;
  readonly term: Term;
}

export const emptyLogBase: LogBase = { index: 0, term: 0 };

export class Log {
  base: LogBase;
  #entries: Entry[] = [];
  /** For each entry the total length of all data up to it. Only differences are meaningful. */
  #lengths: number[] = [];
  #lengthAtBase = 0;

  constructor(recovered: readonly Entry[], base: LogBase = emptyLogBase) {
    this.base = base;
    this.append(recovered);
  }

  get lastIndex(): Index {
    return this.base.index + this.#entries.length;
  }

  /** 0 for an empty log. */
  get lastTerm(): Term {
    return this.#entries.at(-1)?.term ?? this.base.term;
  }

  /** The term at this index, base included, or `undefined` if it is outside the log. */
  termAt(index: Index): Term | undefined {
    return index === this.base.index ? this.base.term : this.#entries[index - this.base.index - 1]?.term;
  }

  /** The first known index of the run of entries that share the term at this index. */
  firstIndexOfTermAt(index: Index): Index {
    const term = this.termAt(index);
    let first = index;
    while (first > Math.max(1, this.base.index) && this.termAt(first - 1) === term) first -= 1;
    return first;
  }

  /** The entries from `first` to `last`, both included. Empty if first > last. */
  slice(first: Index, last: Index): readonly Entry[] {
    assert(first > this.base.index || first > last, 'compacted entries are never requested', {
      first,
      base: this.base.index,
    });
    return this.#entries.slice(first - this.base.index - 1, Math.max(0, last - this.base.index));
  }

  /** The entries from `first` that fit into one append. */
  sliceWithin(first: Index, limits: typeof appendLimits): readonly Entry[] {
    let last = Math.min(first, this.lastIndex);
    const max = Math.min(this.lastIndex, first + limits.entries - 1);
    while (last < max && this.lengthBetween(first - 1, last + 1) <= limits.dataLength) last += 1;
    return this.slice(first, last);
  }

  /** The total length of the data after one entry and up to another. Both must be known. */
  lengthBetween(after: Index, upTo: Index): number {
    return this.#lengthUpTo(upTo) - this.#lengthUpTo(after);
  }

  append(entries: readonly Entry[]): void {
    for (const entry of entries) {
      assert(entry.index === this.lastIndex + 1, 'the log has no gap', {
        lastIndex: this.lastIndex,
        appended: entry.index,
      });
      this.#lengths.push(this.#lengthUpTo(this.lastIndex) + entry.data.length);
      this.#entries.push(entry);
    }
  }

  /** Removes the entry at this index and all after it. */
  truncateFrom(index: Index): void {
    assert(index > this.base.index, 'the log begins behind its base', { index, base: this.base.index });
    const kept = Math.min(this.#entries.length, index - this.base.index - 1);
    this.#entries.length = kept;
    this.#lengths.length = kept;
  }

  /** Drops all entries up to this one, which becomes the base. */
  compactTo(index: Index): void {
    const term = this.termAt(index);
    assert(term !== undefined, 'only existing entries are compacted', { index, base: this.base.index });
    const dropped = index - this.base.index;
    this.#lengthAtBase = this.#lengthUpTo(index);
    this.#entries = this.#entries.slice(dropped);
    this.#lengths = this.#lengths.slice(dropped);
    this.base = { index, term };
  }

  /** Replaces the whole log by a snapshot. */
  restart(base: LogBase): void {
    this.base = base;
    this.#entries = [];
    this.#lengths = [];
    this.#lengthAtBase = 0;
  }

  #lengthUpTo(index: Index): number {
    return index <= this.base.index
      ? this.#lengthAtBase
      : (this.#lengths[index - this.base.index - 1] ?? this.#lengthAtBase);
  }
}
