// The revisions at which a watch vouches for a key: it would have delivered a change, so no unseen write can have them.

import { firstIndex } from '../../../first-index.ts';
import { pushTo } from '../../../push-to.ts';
import type { KvWatch, Stretch } from '../specification/kv-history.ts';

export interface Covered {
  readonly watch: KvWatch;
  readonly stretch: Stretch;
  readonly first: number;
  readonly last: number;
}

/** The range of revisions in which each stretch must have delivered every event, given the guarantees that `allow` waives. It may be empty. */
export function coveredRanges(watches: readonly KvWatch[], allow: readonly string[]): Covered[] {
  if (allow.includes('missed')) return [];
  return watches.flatMap((watch) => {
    let last = -Infinity;
    return watch.stretches.map((stretch) => {
      for (const { events, progress } of stretch.messages) {
        for (const { revision } of events) last = Math.max(last, revision - Number(allow.includes('split')));
        if (progress !== undefined && !allow.includes('overtaken')) last = Math.max(last, progress);
      }
      return { watch, stretch, first: stretch.start, last };
    });
  });
}

type Ranges = readonly { readonly first: number; last: number }[];

export class WatchCoverage {
  /** Disjoint and sorted. */
  readonly #byPrefix = new Map<string, { first: number; last: number }[]>();
  readonly #byKey = new Map<string, readonly Ranges[]>();
  /** The watches that named no start revision. */
  readonly #openedLive: readonly Covered[];

  constructor(covered: readonly Covered[]) {
    this.#openedLive = covered.filter(({ stretch }) => stretch.openedAt !== undefined);
    const ranges = covered.filter(({ first, last }) => first <= last).sort((a, b) => a.first - b.first);
    for (const { watch, first, last } of ranges) {
      const before = this.#byPrefix.get(watch.prefix)?.at(-1);
      if (before !== undefined && first <= before.last + 1) before.last = Math.max(before.last, last);
      else pushTo(this.#byPrefix, watch.prefix, { first, last });
    }
  }

  /** The revision itself if no watch covers the key there; otherwise a later one, up to which the key is covered. */
  skip(key: string, revision: number): number {
    for (const ranges of this.#rangesOf(key)) {
      const range = ranges[firstIndex(ranges.length, (i) => (ranges[i]?.last as number) >= revision)];
      if (range !== undefined && range.first <= revision) return range.last + 1;
    }
    return revision;
  }

  /** The lowest revision for a write that was invoked at this position: watches that were open by then began with a later event. */
  lowestRevision(key: string, invokedAt: number): number {
    let lowest = -Infinity;
    for (const { watch, stretch, first, last } of this.#openedLive)
      if (invokedAt > (stretch.openedAt as number) && key.startsWith(watch.prefix))
        lowest = Math.max(lowest, Math.min(first, last + 1));
    return lowest;
  }

  #rangesOf(key: string): readonly Ranges[] {
    let all = this.#byKey.get(key);
    if (all !== undefined) return all;
    const prefixes = Array.from({ length: key.length + 1 }, (_, length) => key.slice(0, length));
    all = prefixes.map((prefix) => this.#byPrefix.get(prefix)).filter((ranges) => ranges !== undefined);
    this.#byKey.set(key, all);
    return all;
  }
}
