// Where a history leaves a meaning open, the reader assumes the most common one. These are the others. A history is invalid only if it is
// invalid under every plausible combination of them.

import { Buffer } from 'node:buffer';
import { firstIndex } from '../../../first-index.ts';
import { sameValue } from '../../../json.ts';
import { forEachSighting } from '../facts/sightings.ts';
import { Writes } from '../facts/writes.ts';
import type { Entry, KvHistory } from '../specification/kv-history.ts';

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

/** No version exceeds the number of its key's writes, and some read has a version that is not the revision of its write. */
function versionsCountWrites(kv: KvHistory): boolean {
  const writes = new Writes(kv.calls);
  const writesOf = (key: string) => writes.byKey.get(key)?.all ?? [];
  let isBounded = true;
  forEachSighting(kv, ({ key, version }, _id, completedAt) => {
    const all = writesOf(key);
    const begun = firstIndex(all.length, (i) => (all[i]?.call.invokedAt as number) > completedAt);
    isBounded &&= version === undefined || Number(version) <= begun;
  });
  if (!isBounded) return false;
  const returned = new Map(
    kv.calls.flatMap(({ changes, revision }) =>
      changes.map(({ key, value }) => [`${revision} ${key}`, value]),
    ),
  );
  const isRevisionOfWrite = ({ key, value, version }: Entry): boolean => {
    const written = returned.get(`${version} ${key}`);
    return version === undefined || (written !== undefined && sameValue(value ?? written, written));
  };
  const events = kv.watches.flatMap(({ stretches }) =>
    stretches.flatMap(({ messages }) => messages.flatMap((message) => message.events)),
  );
  return (
    !events.every(isRevisionOfWrite) || kv.calls.some(({ entries = [] }) => !entries.every(isRevisionOfWrite))
  );
}

/** Some list is not sorted, or the keys would be in another order in UTF-8 or in a dictionary. */
function mayHaveAnotherOrder({ calls }: KvHistory): boolean {
  const isSorted = (keys: readonly string[], isBefore = (a: string, b: string) => a < b): boolean =>
    keys.every((key, i) => i === 0 || isBefore(keys[i - 1] as string, key));
  const written = [...new Set(calls.flatMap(({ changes }) => changes.map(({ key }) => key)))].sort();
  const { compare } = new Intl.Collator('en');
  return (
    !isSorted(written, (a, b) => compare(a, b) < 0 && Buffer.compare(Buffer.from(a), Buffer.from(b)) < 0) ||
    calls.some(({ entries = [] }) => !isSorted(entries.map(({ key }) => key)))
  );
}
