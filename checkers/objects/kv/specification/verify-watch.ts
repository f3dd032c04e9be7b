// The guarantees of a watch, checked against the log of the specification.

import type { KvWatch, WatchEvent } from './kv-history.ts';
import { type LogEntry, matches } from './kv-store.ts';

/** The highest revisions of the events and of the progress notifications that a watch has delivered. */
interface Position {
  readonly lastEvent: number;
  readonly progress: number;
}

/** The first delivery of a change, and the position before it. */
interface Delivery extends Position {
  readonly revision: number;
  readonly message: unknown;
}

/** What a watch delivered, in the terms of the log. */
interface Replay {
  readonly from: number | undefined;
  readonly deliveries: readonly Delivery[];
  readonly hasDuplicate: boolean;
  /** Each progress notification, and the position before it. */
  readonly notifications: readonly (Position & { readonly revision: number })[];
  /** The changes that it never delivered, each with the position at the end of a stretch that owed it. */
  readonly undelivered: readonly (Position & { readonly revision: number })[];
}

/** By the name of its violation, whether a guarantee is broken. */
const guarantees: Readonly<Record<string, (replay: Replay) => boolean>> = {
  early: ({ from = -Infinity, deliveries }) => deliveries.some(({ revision }) => revision < from),
  duplicated: ({ hasDuplicate }) => hasDuplicate,
  unordered: ({ deliveries, notifications }) =>
    deliveries.some(({ revision, lastEvent }) => revision < lastEvent) ||
    notifications.some(({ revision, lastEvent, progress }) => revision < Math.max(lastEvent, progress)),
  missed: ({ undelivered }) => undelivered.some(({ revision, lastEvent }) => revision < lastEvent),
  split: ({ deliveries, undelivered }) =>
    spreadsRevision(deliveries) || undelivered.some(({ revision, lastEvent }) => revision === lastEvent),
  overtaken: ({ deliveries, undelivered }) =>
    [deliveries, undelivered].some((changes) =>
      changes.some(({ revision, progress }) => revision <= progress),
    ),
};

/** Why the watch is illegal, or undefined. `log`: the changes under its prefix. `allow`: the guarantees that are waived. */
export function verifyWatch(
  watch: KvWatch,
  log: readonly LogEntry[],
  allow: readonly string[],
): string | undefined {
  const replay = replayWatch(watch, log);
  if (typeof replay === 'string') return replay;
  // A watch that may miss changes owes none.
  const owing = allow.includes('missed') ? { ...replay, undelivered: [] } : replay;
  const [kind] =
    Object.entries(guarantees).find(([name, isBroken]) => !allow.includes(name) && isBroken(owing)) ?? [];
  return kind && `it breaks a guarantee (${kind})`;
}

/** Returns a sentence if an event is not in the log. */
function replayWatch({ from, stretches }: KvWatch, log: readonly LogEntry[]): Replay | string {
  const changes = new ChangeFinder(log);
  const deliveries = new Map<LogEntry, Delivery>();
  const notifications: Replay['notifications'][number][] = [];
  const ends: (Position & { readonly first: number })[] = [];
  let [lastEvent, progress, hasDuplicate] = [-Infinity, -Infinity, false];
  for (const { start, openedAt = Infinity, messages } of stretches) {
    for (const message of messages) {
      for (const event of message.events) {
        const { revision } = event;
        const change = changes.find(event);
        if (change === undefined || change.at > message.completedAt)
          return `it delivered an event at revision ${revision} that had not happened`;
        if (deliveries.has(change)) hasDuplicate = true;
        else deliveries.set(change, { revision, message, lastEvent, progress });
        lastEvent = Math.max(lastEvent, revision);
      }
      if (message.progress === undefined) continue;
      notifications.push({ revision: message.progress, lastEvent, progress });
      progress = Math.max(progress, message.progress);
    }
    let first = start;
    for (let i = changes.firstAt(start) - 1; (log[i]?.at ?? -1) > openedAt; i--)
      if ((log[i] as LogEntry).invokedAt > openedAt) first = log[i]?.modRevision as number;
    ends.push({ first, lastEvent, progress });
  }
  const undelivered = ends.flatMap(({ first, ...end }) =>
    log
      .slice(changes.firstAt(first), changes.firstAt(Math.max(end.lastEvent, end.progress) + 1))
      .filter((change) => !deliveries.has(change))
      .map(({ modRevision }) => ({ ...end, revision: modRevision as number })),
  );
  return { from, deliveries: [...deliveries.values()], hasDuplicate, notifications, undelivered };
}

/** Whether the changes of one revision came in several messages. */
function spreadsRevision(deliveries: readonly Delivery[]): boolean {
  const lastMessages = new Map(deliveries.map(({ revision, message }) => [revision, message]));
  return deliveries.some(({ revision, message }) => lastMessages.get(revision) !== message);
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
    const change = this.#isShared(revision)
      ? this.#batch(revision).get(key)
      : this.#log[this.firstAt(revision)];
    if (change?.key !== key || change.modRevision !== revision) return undefined;
    return (event.isDelete ? change.value === undefined : matches(event, change)) ? change : undefined;
  }

  /** Whether several keys changed at the revision. */
  #isShared(revision: number): boolean {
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
