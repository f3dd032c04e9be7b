// Infers a store's conventions from its results, and rewrites versions and conditions so that they mean one thing.

import type { Reading } from '../../../readings/reading.ts';
import type { Revision } from '../kv-calls.ts';
import type { Dialect, Entry, KvCall, KvWatch, Version, WatchEvent } from '../specification/kv-history.ts';
import { isRevision } from './member-values.ts';

type Writable<T> = { -readonly [Member in keyof T]: T[Member] };
type Versioned = Writable<Pick<Entry, 'version' | 'modRevision'>>;

/** Conditions that every existing key meets, in ZooKeeper and in HTTP. */
const anyVersion = ['-1', '*'];

/** Changes the calls and events in place. */
export function inferDialect(
  calls: readonly Writable<KvCall>[],
  watches: readonly KvWatch[],
  numberOf: (revision: Revision) => number,
  reading: Reading,
): Dialect {
  const events = watches.flatMap(({ stretches }) => stretches.flatMap(({ messages }) => messages));
  const forEachEvent = (visit: (event: Writable<WatchEvent>) => void): void => {
    for (const message of events) for (const event of message.events) visit(event);
  };
  const inferred = versionMeaning(calls, numberOf);
  const isInDoubt = inferred === 'revision' && (reading.settled.counters === true || mayCountWrites(calls));
  const meaning = isInDoubt && reading.assumes('counters') ? 'own' : inferred;
  const isRevisionOf = (version: Version | undefined, revision: number | undefined): boolean =>
    meaning === 'revision' && isRevision(version) && numberOf(version) === revision;
  const seen = { count: 0, areNumbers: true, min: Infinity, hasZero: false };
  const see = (version: Version | undefined): void => {
    if (version === undefined) return;
    seen.count++;
    seen.hasZero ||= version === 0 || version === '0' || version === '';
    if (typeof version === 'number') seen.min = Math.min(seen.min, version);
    else seen.areNumbers = false;
  };
  let minRevision = Infinity;
  let deletesTakeRevisions = watches.length > 0;
  let hasTombstones = false;
  const seeRevision = (revision: number | undefined, isWritten: boolean): void => {
    if (revision !== undefined) minRevision = Math.min(minRevision, revision - Number(isWritten));
  };
  for (const call of calls) {
    const isWritten = call.changes.length > 0 && call.outcome === 'ok' && call.deleted !== false;
    if (isRevisionOf(call.version, call.revision)) call.version = undefined;
    see(call.version);
    seeRevision(call.revision, isWritten);
    if (isWritten && call.f === 'delete' && call.revision !== undefined) {
      deletesTakeRevisions = true;
      hasTombstones ||= call.deleted === undefined && call.condition === undefined;
    }
    if (call.entries === undefined) continue;
    for (const entry of call.entries as readonly Versioned[]) {
      translate(entry, meaning, numberOf);
      see(entry.version);
      seeRevision(entry.modRevision, true);
    }
  }
  forEachEvent((event) => {
    if (isRevisionOf(event.version, event.revision)) event.version = undefined;
    see(event.version);
    seeRevision(event.revision, true);
  });
  let versions: Dialect['versions'] = seen.count === 0 ? 'none' : seen.areNumbers ? 'counter' : 'opaque';
  for (const call of calls) {
    if (typeof call.condition !== 'object') continue;
    const condition: Versioned = call.condition;
    const token = String(condition.version ?? condition.modRevision);
    const mayBeVersion = condition.version !== undefined && meaning !== 'revision';
    // etcd, Consul and NATS write 0 for an absent key, but ZooKeeper's versions start at 0.
    const isZero = (token === '0' || token === '') && !seen.hasZero && minRevision >= 0;
    if (isZero && !(mayBeVersion && reading.assumes('zeroIsVersion'))) call.condition = 'absent';
    else if (anyVersion.includes(token) && Math.min(seen.min, minRevision) >= 0) call.condition = {};
    else if (condition.version !== undefined) {
      if (meaning !== 'revision' && versions === 'none') versions = 'opaque';
      translateCondition(condition, meaning === 'revision' ? meaning : versions, numberOf);
    } else if (minRevision === Infinity) minRevision = 0;
    if (call.f === 'delete' && call.outcome === 'ok') call.deleted ??= call.condition !== 'absent';
  }
  if (versions === 'opaque') {
    const toText = (each: Versioned): void => {
      if (each.version !== undefined) each.version = opaqueText(each.version);
    };
    for (const call of calls) {
      toText(call);
      call.entries?.forEach(toText);
    }
    forEachEvent(toText);
  }
  return {
    versions,
    minVersion: Math.min(0, seen.min),
    hasRevisions: minRevision !== Infinity || watches.length > 0,
    deletesTakeRevisions,
    hasTombstones,
    initialRevision: Math.min(0, minRevision),
  };
}

/**
 * What `version` means in reads and conditions. `revision`: the revision of the key's last write. `own`: what writes return as `version`.
 * `renamed`: the same, but reads return it as `mod_revision`.
 */
type Meaning = 'revision' | 'own' | 'renamed';

function versionMeaning(calls: readonly KvCall[], numberOf: (revision: Revision) => number): Meaning {
  let [writesHaveRevisions, readsHaveVersions, readsHaveRevisions, differs] = [false, false, false, false];
  const keysWithVersions = new Set<string>();
  for (const { f, key, entries, version, revision, condition, outcome } of calls) {
    for (const entry of entries ?? []) {
      readsHaveVersions ||= entry.version !== undefined;
      readsHaveRevisions ||= entry.modRevision !== undefined;
      if (entry.version !== undefined && !isRevision(entry.version)) return 'own';
    }
    if (entries !== undefined || outcome !== 'ok') continue;
    if (typeof condition === 'object' && !isRevision(condition.version ?? 0)) return 'own';
    // A delete returns no version, so it does not show that the store has none of its own.
    writesHaveRevisions ||= revision !== undefined && f !== 'delete';
    if (version === undefined) continue;
    differs ||= !isRevision(version) || numberOf(version) !== revision;
    if (keysWithVersions.size < 2) keysWithVersions.add(key);
  }
  if (keysWithVersions.size === 0) return writesHaveRevisions || readsHaveRevisions ? 'revision' : 'own';
  // The counter of a single key can equal the revision by coincidence.
  if (!differs && keysWithVersions.size > 1) return 'revision';
  return readsHaveRevisions && !readsHaveVersions && !writesHaveRevisions ? 'renamed' : 'own';
}

/** False if a read returned a version above the number of its key's writes. That saves reading the history again to find out. */
function mayCountWrites(calls: readonly KvCall[]): boolean {
  const writes = new Map<string, number>();
  for (const { changes } of calls) for (const { key } of changes) writes.set(key, (writes.get(key) ?? 0) + 1);
  const isTooHigh = ({ key, version }: Entry): boolean => Number(version) > (writes.get(key) ?? 0);
  return !calls.some(({ entries }) => entries?.some(isTooHigh));
}

function translate(entry: Versioned, meaning: Meaning, numberOf: (revision: Revision) => number): void {
  const { version, modRevision } = entry;
  if (meaning === 'renamed') [entry.version, entry.modRevision] = [modRevision, undefined];
  else if (meaning === 'revision' && version !== undefined && modRevision === undefined) {
    entry.modRevision = numberOf(version);
    entry.version = undefined;
  }
}

/** An ETag has quotes in a header, and often none in a list. */
function opaqueText(version: Version): string {
  const text = String(version);
  return text.length > 1 && text.startsWith('"') && text.endsWith('"') ? text.slice(1, -1) : text;
}

function translateCondition(
  condition: Versioned,
  kind: 'revision' | Dialect['versions'],
  numberOf: (revision: Revision) => number,
): void {
  const { version } = condition;
  if (kind === 'opaque') condition.version = opaqueText(version as Version);
  else if (kind === 'counter' && isRevision(version)) condition.version = Number(version);
  else {
    // No write has the revision Infinity, so a malformed version matches nothing.
    condition.modRevision ??= isRevision(version) ? numberOf(version) : Infinity;
    condition.version = undefined;
  }
}
