// The guarantees of a watch, checked against the log of the specification.

import type { KvWatch, WatchEvent } from './kv-history.ts';
import { type LogEntry, matches } from './kv-store.ts';

/** Why the watch is illegal, or undefined. `log`: the changes under its prefix. `allow`: the guarantees that are waived. */
export function verifyWatch(
  watch: KvWatch,
  log: readonly LogEntry[],
  allow: readonly string[],
): string | undefined {
  const broken = new Set<string>();
  const delivered = new Set<LogEntry>();
  const messageOf = new Map<number, unknown>();
  const owed: [start: number, lastEvent: number, progress: number][] = [];
  const changes = new ChangeFinder(log);
  let [lastEvent, progress] = [-Infinity, -Infinity];
  for (const { start, openedAt = Infinity, messages } of watch.stretches) {
    for (const message of messages) {
      for (const event of message.events) {
        const { revision } = event;
        const change = changes.find(event);
        if (change === undefined || change.at > message.completedAt)
          return `it delivered an event at revision ${revision} that had not happened`;
        if (revision < (watch.from ?? revision)) broken.add('early');
        if (delivered.has(change)) {
          broken.add('duplicated');
          continue;
        }
        if (revision < lastEvent) broken.add('unordered');
        if (revision <= progress) broken.add('overtaken');
        if ((messageOf.get(revision) ?? message) !== message) broken.add('split');
        delivered.add(change);
        if (changes.isShared(revision)) messageOf.set(revision, message);
        lastEvent = Math.max(lastEvent, revision);
      }
      if (message.progress === undefined) continue;
      if (message.progress < Math.max(lastEvent, progress)) broken.add('unordered');
      progress = Math.max(progress, message.progress);
    }
    let first = start;
    for (let i = changes.firstAt(start) - 1; (log[i]?.at ?? -1) > openedAt; i--)
      if ((log[i] as LogEntry).invokedAt > openedAt) first = log[i]?.modRevision as number;
    owed.push([first, lastEvent, progress]);
  }
  for (const [start, reached, reported] of allow.includes('missed') ? [] : owed) {
    for (let i = changes.firstAt(start); i < log.length; i++) {
      const revision = (log[i] as LogEntry).modRevision as number;
      if (revision > Math.max(reached, reported)) break;
      if (delivered.has(log[i] as LogEntry)) continue;
      if (revision < reached) broken.add('missed');
      if (revision === reached) broken.add('split');
      if (revision <= reported) broken.add('overtaken');
    }
  }
  const kind = [...broken].find((each) => !allow.includes(each));
  return kind && `it breaks a guarantee (${kind})`;
}

/** Looks up changes in a log that is sorted by revision. */
class ChangeFinder {
  readonly #log: readonly LogEntry[];
  readonly #batches = new Map<number, ReadonlyMap<string, LogEntry>>();
  #last = 0;

  constructor(log: readonly LogEntry[]) {
    this.#log = log;
  }

  find(event: WatchEvent): LogEntry | undefined {
    const { key, revision } = event;
    const change = this.isShared(revision)
      ? this.#batch(revision).get(key)
      : this.#log[this.firstAt(revision)];
    if (change?.key !== key || change.modRevision !== revision) return undefined;
    return (event.isDelete ? change.value === undefined : matches(event, change)) ? change : undefined;
  }

  /** Whether several keys changed at the revision. */
  isShared(revision: number): boolean {
    return this.#log[this.firstAt(revision) + 1]?.modRevision === revision;
  }

  /** The index of the first change at or after the revision. */
  firstAt(revision: number): number {
    const isAtOrAfter = (i: number): boolean => i >= 0 && (this.#log[i]?.modRevision ?? Infinity) >= revision;
    // Events mostly arrive in order.
    for (let i = this.#last; i <= Math.min(this.#last + 1, this.#log.length); i++)
      if (isAtOrAfter(i) && !isAtOrAfter(i - 1)) return (this.#last = i);
    let [low, high] = [0, this.#log.length];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (isAtOrAfter(middle)) high = middle;
      else low = middle + 1;
    }
    return (this.#last = low);
  }

  #batch(revision: number): ReadonlyMap<string, LogEntry> {
    let batch = this.#batches.get(revision);
    if (batch !== undefined) return batch;
    const changes = this.#log.slice(this.firstAt(revision), this.firstAt(revision + 1));
    this.#batches.set(revision, (batch = new Map(changes.map((change) => [change.key, change]))));
    return batch;
  }
}
