// What a key-value history itself says about the alternatives that it was read under.

import { firstIndex } from '../../../first-index.ts';
import { canonicalJson, isJsonObject, sameValue } from '../../../json.ts';
import type { Evidence } from '../../../readings/decide-readings.ts';
import { nameOf, type QuestionName } from '../../../readings/questions.ts';
import { forEachSighting } from '../facts/sightings.ts';
import { Writes } from '../facts/writes.ts';
import type { KvHistory } from '../specification/kv-history.ts';
import type { Recording } from './read-kv-history.ts';

/** `shown`: the history contradicts the default throughout, as a convention does and an occasional bug does not. */
type Support = 'contradicted' | 'plausible' | 'shown';

/** Fewer results do not establish a convention. */
const minExamples = 3;

const supportFor: { readonly [name in QuestionName]?: (kv: KvHistory) => Support } = {
  counters: versionsCountWrites,
  keyRevisions: getsReturnKeyRevisions,
  zeroIsUnset: returnsRevisionsAlike,
  unsortedPages: hasAnotherOrder,
  valuelessGets: getsOmitValues,
  bareValues: storesEnvelopes,
};

/** Undefined if the reading is plausible, but not the only one. */
export function weighAnswers(recording: Recording): Evidence | undefined {
  const assumed = recording.reading.assumed.map(nameOf);
  const support = assumed.map((name) => supportFor[name]?.(recording));
  if (support.includes('contradicted')) return 'contradicted';
  const shows = assumed[support.indexOf('shown')];
  return shows && { shows };
}

/** No version exceeds the number of its key's writes, and some versions are not the revision of their write. */
function versionsCountWrites(kv: KvHistory): Support {
  const writes = new Writes(kv.calls);
  const returned = new Map(
    kv.calls.flatMap(({ changes, revision }) =>
      changes.map(({ key, value }) => [`${revision} ${key}`, value]),
    ),
  );
  let isBounded = true;
  const [revisions, others] = [new Set<string>(), new Set<string>()];
  forEachSighting(kv, ({ key, value, version }, _id, completedAt) => {
    if (version === undefined) return;
    const all = writes.byKey.get(key)?.all ?? [];
    const begun = firstIndex(all.length, (i) => (all[i]?.call.invokedAt as number) > completedAt);
    isBounded &&= Number(version) <= begun;
    const written = returned.get(`${version} ${key}`);
    const isRevision = written !== undefined && sameValue(value ?? written, written);
    (isRevision ? revisions : others).add(`${version} ${key}`);
  });
  if (!isBounded || others.size === 0) return 'contradicted';
  return others.size >= minExamples && others.size > revisions.size ? 'shown' : 'plausible';
}

/** A get that lags behind the store may be stale, but stale gets would not always stop at the last write of their own key. */
function getsReturnKeyRevisions({ calls }: KvHistory): Support {
  const gets = calls.filter(({ f }) => f === 'get');
  if (gets.some(({ revision }) => revision !== undefined)) return 'contradicted';
  const writes = calls
    .filter(
      ({ changes, outcome, revision }) => changes.length > 0 && outcome === 'ok' && revision !== undefined,
    )
    .sort((a, b) => a.completedAt - b.completedAt);
  const byRevision = new Map(writes.map((write) => [write.revision, write]));
  const [seen, lagging] = [new Set<number>(), new Set<number>()];
  for (const { key, entries, invokedAt } of gets) {
    const revision = entries?.[0]?.modRevision;
    if (revision === undefined) continue;
    if (byRevision.get(revision)?.changes.every((change) => change.key !== key) === true) return 'plausible';
    const latest =
      writes[firstIndex(writes.length, (i) => (writes[i]?.completedAt as number) > invokedAt) - 1];
    seen.add(revision);
    if (latest?.key !== key && revision < (latest?.revision ?? revision)) lagging.add(revision);
  }
  return lagging.size >= minExamples && 2 * lagging.size >= seen.size ? 'shown' : 'plausible';
}

/** Each function returns a revision always or never. If none ever does, the store has no revisions. */
function returnsRevisionsAlike({ calls }: KvHistory): Support {
  const answered = calls.filter(({ outcome }) => outcome === 'ok');
  const withRevisions = new Set(answered.flatMap(({ f, revision }) => (revision === undefined ? [] : f)));
  const areAlike = answered.every(
    ({ f, revision, deleted, entries }) =>
      revision !== undefined || !withRevisions.has(f) || deleted === false || entries?.length === 0,
  );
  if (!areAlike) return 'contradicted';
  return withRevisions.size === 0 && answered.length >= minExamples ? 'shown' : 'plausible';
}

type Order = (a: string, b: string) => number;

/** The lists fit the order of UTF-8, of a dictionary or of numbers, which differs for these keys, or they are not sorted at all. */
function hasAnotherOrder({ calls }: KvHistory): Support {
  const isSorted = (keys: readonly string[], compare: Order): boolean =>
    keys.every((key, i) => i === 0 || compare(keys[i - 1] as string, key) <= 0);
  const orders: readonly Order[] = [
    (a, b) => Buffer.compare(Buffer.from(a), Buffer.from(b)),
    new Intl.Collator('en').compare,
    new Intl.Collator('en', { numeric: true }).compare,
  ];
  const lists = calls
    .filter(({ f }) => f === 'list')
    .map(({ entries = [] }) => entries.map(({ key }) => key));
  const fitting = orders.filter((order) => lists.every((keys) => isSorted(keys, order)));
  if (lists.every((keys) => isSorted(keys, (a, b) => Number(a > b)))) {
    const written = [...new Set(calls.flatMap(({ changes }) => changes.map(({ key }) => key)))].sort();
    return fitting.some((order) => !isSorted(written, order)) ? 'plausible' : 'contradicted';
  }
  // Pages that follow a token need no order, but pages that begin after a key do.
  return fitting.length > 0 || calls.every(({ page }) => page?.after === undefined) ? 'shown' : 'plausible';
}

/** If other gets return values, a missing value is missing, unless it may be the empty string, which protocol buffers omit. */
function getsOmitValues({ calls }: KvHistory): Support {
  const found = calls.flatMap(({ f, entries = [] }) => (f === 'get' ? entries : []));
  if (found.every(({ value }) => value === undefined)) return 'plausible';
  const writes = new Writes(calls);
  return found.every(({ key, value }) => value !== undefined || writes.first(key, '') !== undefined)
    ? 'plausible'
    : 'contradicted';
}

/** An object that a client wrote cannot be the wrapper of a value that no client wrote. */
function storesEnvelopes({ calls }: KvHistory): Support {
  const values = calls.flatMap(({ changes }) => changes.map(({ value }) => value ?? null));
  const written = new Set(values.map(canonicalJson));
  return values.some((value) => isJsonObject(value) && written.has(canonicalJson(value['value'] ?? null)))
    ? 'plausible'
    : 'shown';
}
