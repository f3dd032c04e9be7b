// The sequential specification of a key-value store: what a correct store may answer when calls run one after another. It defines
// what valid means, so it shares no code with the search or the rules. Each method returns why the answer is illegal, or undefined.

import { type Json, sameValue } from '../../../json.ts';
import type { Change, Condition, Dialect, Entry, KvCall, Page, Point, Version } from './kv-history.ts';

/** A change as the store made it. */
export interface LogEntry extends Change {
  readonly version: Version | undefined;
  readonly modRevision: number | undefined;
  /** The position in the history from which on it was visible. */
  readonly at: number;
  /** The invocation of its write. */
  readonly invokedAt: number;
}

interface Key {
  /** Undefined while the key is absent. */
  current: LogEntry | undefined;
  readonly log: LogEntry[];
  /** The opaque versions since the key was last deleted. */
  versions: Map<Version, Json | undefined> | undefined;
  readonly ranges: readonly Range[];
}

/** The keys with one prefix. */
interface Range {
  readonly present: Set<string>;
  readonly log: LogEntry[];
}

export class KvStore {
  readonly #dialect: Dialect;
  readonly #mayKeepVersion: boolean;
  readonly #keys = new Map<string, Key>();
  readonly #ranges = new Map<string, Range>();
  #revision: number;
  /** The keys that reads have shown at this revision, if a delete can leave it as it is. */
  readonly #shown = new Set<string>();

  /** `prefixes`: all that will be listed or watched. `mayKeepVersion`: a write of the current value may keep the key's version and revision. */
  constructor(dialect: Dialect, prefixes: Iterable<string>, mayKeepVersion = false) {
    this.#dialect = dialect;
    this.#mayKeepVersion = mayKeepVersion;
    this.#revision = dialect.initialRevision;
    for (const prefix of prefixes) this.#ranges.set(prefix, { present: new Set(), log: [] });
  }

  /** The changes of the keys with this prefix, in order. */
  log(prefix: string): readonly LogEntry[] {
    return this.#ranges.get(prefix)?.log ?? [];
  }

  /** A put, create, update, delete or batch that takes effect at the position `at`, with the revision and versions of `point`. */
  write(call: KvCall, { revision, versions }: Omit<Point, 'call'>, at: number): string | undefined {
    const { current } = this.#key(call.changes[0]?.key ?? call.key);
    const isDelete = call.f === 'delete';
    if (!holds(call.condition, current)) return 'its condition was false';
    if (isDelete && current === undefined) {
      if (call.deleted === true) return 'it deleted a key that was absent';
      if (revision === undefined) return this.#reach(call.revision);
      if (!this.#dialect.hasTombstones) return 'it got a revision, though the key was absent';
    }
    if (call.deleted === false) return 'it found nothing to delete, but changed the store';
    const { hasRevisions, deletesTakeRevisions } = this.#dialect;
    if (hasRevisions && revision === undefined && this.#maySkip(call, current)) return undefined;
    if (hasRevisions && (deletesTakeRevisions || !isDelete)) {
      if (revision === undefined || !Number.isInteger(revision) || revision <= this.#revision)
        return 'it did not get a new revision';
      if (revision !== (call.revision ?? revision)) return 'it returned another revision';
      this.#reach(revision);
    } else if (revision !== undefined) return 'it got a revision';
    for (let i = 0; i < call.changes.length; i++) {
      const { key, value } = call.changes[i] as Change;
      const version = versions?.[i];
      if (value !== undefined && version !== (call.version ?? version)) return 'it returned another version';
      const error = this.#change({
        key,
        value,
        version,
        modRevision: revision,
        at,
        invokedAt: call.invokedAt,
      });
      if (error !== undefined) return error;
    }
    return undefined;
  }

  /** A write that was refused because of its condition. */
  reject(call: KvCall): string | undefined {
    const isSpurious = holds(call.condition, this.#key(call.key).current);
    return isSpurious ? 'it was rejected, though its condition was true' : this.#reach(call.revision);
  }

  /** A get, or one key of a list. `entry` is undefined if the key was reported as absent. */
  get(call: KvCall, key: string, entry: Entry | undefined): string | undefined {
    const { current, log } = this.#key(key);
    const isTrue =
      call.mayBeStale === true
        ? entry === undefined || log.findLast((old) => matches(entry, old)) !== undefined
        : entry === undefined
          ? current === undefined
          : entry.key === key && matches(entry, current);
    if (!isTrue) return `it returned a wrong state of ${key}`;
    const error = this.#reach(call.revision);
    if (error !== undefined || call.revision === undefined || this.#dialect.deletesTakeRevisions)
      return error;
    if (entry !== undefined) this.#shown.add(key);
    return entry === undefined && this.#shown.has(key) ? `${key} existed at its revision` : undefined;
  }

  /** A list, except for the keys that it has read before. */
  list(call: KvCall, readBefore?: ReadonlySet<string>): string | undefined {
    const listed = new Set<string>();
    for (const entry of call.entries ?? []) {
      const { key } = entry;
      if (listed.has(key) || !key.startsWith(call.key) || !isOnPage(key, call.page))
        return `it must not list ${key}`;
      listed.add(key);
      const error = readBefore?.has(key) === true ? undefined : this.get(call, key, entry);
      if (error !== undefined) return error;
    }
    const error = this.#reach(call.revision);
    if (error !== undefined || call.mayBeStale === true || call.page?.hasUnknownRange === true) return error;
    const shown =
      call.revision === undefined ? [] : [...this.#shown].filter((key) => key.startsWith(call.key));
    for (const keys of [this.#ranges.get(call.key)?.present ?? [], shown]) {
      for (const key of keys)
        if (!listed.has(key) && readBefore?.has(key) !== true && isOnPage(key, call.page))
          return `it left out ${key}`;
    }
    return undefined;
  }

  /** Whether the call writes the current value, and its result does not say that it changed anything. */
  #maySkip({ changes, version, revision }: KvCall, current: LogEntry | undefined): boolean {
    const isSame =
      current !== undefined && changes.length === 1 && sameValue(changes[0]?.value, current.value);
    return this.#mayKeepVersion && isSame && version === undefined && revision === undefined;
  }

  /** Revisions may have gaps, so a call that changes nothing may still return a higher one. */
  #reach(revision: number | undefined): string | undefined {
    if (revision === undefined) return undefined;
    if (revision < this.#revision) return 'it returned an old revision';
    if (revision > this.#revision && this.#shown.size > 0) this.#shown.clear();
    this.#revision = revision;
    return undefined;
  }

  #change(entry: LogEntry): string | undefined {
    const key = this.#key(entry.key);
    const isDelete = entry.value === undefined;
    if (!isDelete && !this.#isNextVersion(key, entry)) return `it gave ${entry.key} an illegal version`;
    const wasAbsent = key.current === undefined;
    key.current = isDelete ? undefined : entry;
    key.log.push(entry);
    if (isDelete) key.versions = undefined;
    else if (this.#dialect.versions === 'opaque')
      (key.versions ??= new Map()).set(entry.version, entry.value);
    for (const { present, log } of key.ranges) {
      log.push(entry);
      if (isDelete) present.delete(entry.key);
      else if (wasAbsent) present.add(entry.key);
    }
    return undefined;
  }

  #isNextVersion({ current, versions }: Key, { value, version }: LogEntry): boolean {
    if (this.#dialect.versions === 'none') return version === undefined;
    if (this.#dialect.versions === 'opaque')
      return typeof version === 'string' && sameValue(versions?.get(version) ?? value, value);
    if (typeof version !== 'number' || !Number.isInteger(version)) return false;
    if (current === undefined) return version >= this.#dialect.minVersion;
    if (version === current.version) return this.#mayKeepVersion && sameValue(value, current.value);
    return version > Number(current.version);
  }

  #key(name: string): Key {
    let key = this.#keys.get(name);
    if (key !== undefined) return key;
    const ranges: Range[] = [];
    for (let length = 0; length <= name.length && this.#ranges.size > 0; length++) {
      const range = this.#ranges.get(name.slice(0, length));
      if (range !== undefined) ranges.push(range);
    }
    this.#keys.set(name, (key = { current: undefined, log: [], versions: undefined, ranges }));
    return key;
  }
}

function holds(condition: Condition | undefined, current: LogEntry | undefined): boolean {
  if (condition === undefined) return true;
  return condition === 'absent' ? current === undefined : matches(condition, current);
}

/** Whether the key exists, and has every member that was seen. */
export function matches(seen: Omit<Entry, 'key'>, actual: LogEntry | undefined): boolean {
  return (
    actual?.value !== undefined &&
    (seen.value === undefined || sameValue(seen.value, actual.value)) &&
    (seen.version === undefined || seen.version === actual.version) &&
    (seen.modRevision === undefined || seen.modRevision === actual.modRevision)
  );
}

function isOnPage(key: string, page: Page | undefined): boolean {
  if (page === undefined) return true;
  if (page.hasUnknownRange === true) return key !== page.after;
  const { after, first = key, last = key } = page;
  return (after === undefined || key > after) && key >= first && key <= last;
}
