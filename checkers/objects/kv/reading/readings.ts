// Where a history leaves a meaning open, the reader assumes the most common one. These are the others. A history is invalid only if it is
// invalid under every plausible combination of them.

import { Buffer } from 'node:buffer';
import { firstIndex } from '../../../first-index.ts';
import { sameValue } from '../../../json.ts';
import { forEachSighting } from '../facts/sightings.ts';
import { Writes } from '../facts/writes.ts';
import type { KvHistory } from '../specification/kv-history.ts';

interface Alternative {
  /** Fits after "assuming that". */
  readonly assumption: string;
  /** Whether the history supports the assumption, once it has been read under it. By default, it does. */
  readonly isPlausible?: (kv: KvHistory) => boolean;
}

const alternatives = {
  counters: {
    assumption: "version counts the writes of its key, and is not the store's revision",
    isPlausible: versionsCountWrites,
  },
  keyRevisions: {
    assumption: "the revision of a get is that of its key's last write",
    isPlausible: ({ calls }) => calls.every(({ f, revision }) => f !== 'get' || revision === undefined),
  },
  zeroIsVersion: { assumption: 'a condition on version 0 names a version, and not an absent key' },
  zeroIsUnset: { assumption: 'revision 0 means that none was recorded', isPlausible: returnsRevisionsAlike },
  unsortedPages: { assumption: 'pages are not in byte order', isPlausible: mayHaveAnotherOrder },
  valuelessGets: { assumption: 'a get with a version but no value found the key' },
  bareValues: { assumption: 'the object that a get returns is the stored value' },
} satisfies Record<string, Alternative>;

export type AlternativeName = keyof typeof alternatives;

/** The alternatives that one pass over a history assumes, and those that it comes across. */
export class Reading {
  readonly assumed: readonly AlternativeName[];
  readonly open = new Set<AlternativeName>();

  constructor(assumed: readonly AlternativeName[]) {
    this.assumed = assumed;
  }

  /** To be called only where the answer changes what a call means. */
  assumes(name: AlternativeName): boolean {
    this.open.add(name);
    return this.assumed.includes(name);
  }

  isPlausibleFor(kv: KvHistory): boolean {
    return this.assumed.every((name) => (alternatives[name] as Alternative).isPlausible?.(kv) ?? true);
  }

  get assumptions(): readonly string[] {
    return this.assumed.map((name) => alternatives[name].assumption);
  }
}

/** No version exceeds the number of its key's writes, and some version that was seen is not the revision of its write. */
function versionsCountWrites(kv: KvHistory): boolean {
  const writes = new Writes(kv.calls);
  const writesOf = (key: string) => writes.byKey.get(key)?.all ?? [];
  const returned = new Map(
    kv.calls.flatMap(({ changes, revision }) =>
      changes.map(({ key, value }) => [`${revision} ${key}`, value]),
    ),
  );
  let [isBounded, areRevisions] = [true, true];
  forEachSighting(kv, ({ key, value, version }, _id, completedAt) => {
    if (version === undefined) return;
    const all = writesOf(key);
    const begun = firstIndex(all.length, (i) => (all[i]?.call.invokedAt as number) > completedAt);
    isBounded &&= Number(version) <= begun;
    const written = returned.get(`${version} ${key}`);
    areRevisions &&= written !== undefined && sameValue(value ?? written, written);
  });
  return isBounded && !areRevisions;
}

/** Each function returns a revision always or never. */
function returnsRevisionsAlike({ calls }: KvHistory): boolean {
  const answered = calls.filter(({ outcome }) => outcome === 'ok');
  const withRevisions = new Set(answered.flatMap(({ f, revision }) => (revision === undefined ? [] : f)));
  return answered.every(
    ({ f, revision, deleted, entries }) =>
      revision !== undefined || !withRevisions.has(f) || deleted === false || entries?.length === 0,
  );
}

/** Some list is not sorted, or the keys would be in another order in UTF-8, in a dictionary or as numbers. */
function mayHaveAnotherOrder({ calls }: KvHistory): boolean {
  const isSorted = (keys: readonly string[], isBefore = (a: string, b: string) => a < b): boolean =>
    keys.every((key, i) => i === 0 || isBefore(keys[i - 1] as string, key));
  const written = [...new Set(calls.flatMap(({ changes }) => changes.map(({ key }) => key)))].sort();
  const { compare } = new Intl.Collator('en', { numeric: true });
  return (
    !isSorted(written, (a, b) => compare(a, b) < 0 && Buffer.compare(Buffer.from(a), Buffer.from(b)) < 0) ||
    calls.some(({ entries = [] }) => !isSorted(entries.map(({ key }) => key)))
  );
}
