// What `--allow` means for gets, lists and writes: each kind weakens the history in one way, and the result still needs a witness. The
// guarantees of watches are waived in the verifier.

import { sameValue } from '../../json.ts';
import { registerKey } from '../register/register-model.ts';
import { Facts } from './facts/facts.ts';
import { forEachSighting } from './facts/sightings.ts';
import { Writes } from './facts/writes.ts';
import { neverWritten, strayEntries, strayKey } from './rules/contradictions.ts';
import type { Findings } from './rules/findings.ts';
import { repeatedWrites, unchangedVersion } from './rules/unchanged-versions.ts';
import type { Entry, KvCall, KvHistory, KvWatch } from './specification/kv-history.ts';

/** `unexpected`: removes stray keys, and adds a write by an outside party, such as a lease, for each change that no client requested. */
export function withOutsideWrites(recorded: KvHistory, found: Findings): KvHistory {
  const calls = recorded.calls.map((call) => {
    const strays = new Set(call.f === 'list' ? strayEntries(call) : []);
    for (const stray of strays) found.add('unexpected', () => strayKey(call, stray, found));
    return strays.size === 0
      ? call
      : { ...call, entries: call.entries?.filter((entry) => !strays.has(entry)) };
  });
  const kv = { ...recorded, calls, watches: recorded.watches.map(withoutStrayEvents) };
  const { writes, byRevision, contradictions } = new Facts(kv);
  const outside = new Map<string, KvCall>();
  const add = (
    key: string,
    value: Entry['value'],
    isDelete: boolean,
    token: unknown,
    revision?: number,
  ): boolean => {
    const name = JSON.stringify([key, isDelete || registerKey(value), token]);
    const changes = [{ key, value: isDelete ? undefined : (value ?? `\0outside ${name}`) }];
    const call = {
      id: -1,
      f: isDelete ? 'delete' : 'put',
      key,
      invokedAt: -1,
      completedAt: Infinity,
      changes,
      revision,
    };
    return outside.size < outside.set(name, { ...call, outcome: 'unknown' }).size;
  };
  for (const { kind, seen } of contradictions) {
    const { key, value, isDelete, revision, version } = seen;
    if (
      kind === 'never-written' &&
      add(key, value, isDelete, revision ?? version, isDelete ? revision : undefined)
    )
      found.add('unexpected', () => neverWritten(seen, found));
  }
  // Clients delete the key too, so only the search can tell which deletes were theirs.
  forEachSighting(kv, ({ key, isDelete, revision }) => {
    const writer = byRevision.get(revision as number)?.writer;
    if (isDelete && (writer === undefined || writes.of(writer, key) === undefined))
      add(key, undefined, true, revision, revision);
  });
  return { ...kv, calls: [...outside.values(), ...calls] };
}

function withoutStrayEvents(watch: KvWatch): KvWatch {
  const stretches = watch.stretches.map((stretch) => ({
    ...stretch,
    messages: stretch.messages.map((each) => ({
      ...each,
      events: each.events.filter(({ key }) => key.startsWith(watch.prefix)),
    })),
  }));
  return { ...watch, stretches };
}

/** `unchanged`: of the writes that share a key, a value and a revision, one took effect and the others read it. */
export function withSkippedWrites(kv: KvHistory, found: Findings, writes = new Writes(kv.calls)): KvHistory {
  const calls = [...kv.calls];
  const groups = repeatedWrites(writes, kv.dialect);
  for (const [first, ...others] of groups) {
    if (first === undefined) continue;
    for (const other of others) {
      found.add('unchanged', () => unchangedVersion(first, other, found));
      const { key, value, index, call } = other;
      // The specification itself lets a counter stay as it is.
      if (call.revision === undefined) continue;
      const entries = [{ key, value, version: call.version, modRevision: call.revision }];
      calls[index] = { ...call, f: 'get', changes: [], condition: undefined, revision: undefined, entries };
      const writer = calls[first.index] as KvCall;
      const condition = sameValue(writer.condition, call.condition) ? writer.condition : undefined;
      calls[first.index] = { ...writer, condition, invokedAt: Math.min(writer.invokedAt, call.invokedAt) };
    }
  }
  return groups.length === 0 ? kv : { ...kv, calls };
}

/** `stale`, `decreased`, `inconsistent` and `spurious`. Returns the same history if `allow` has none of them. */
export function withWeakerReads(kv: KvHistory, allow: readonly string[]): KvHistory {
  const [stale, decreased, inconsistent, spurious] = ['stale', 'decreased', 'inconsistent', 'spurious'].map(
    (kind) => allow.includes(kind),
  );
  if (!stale && !decreased && !inconsistent && !spurious) return kv;
  const calls = kv.calls.flatMap((call): KvCall | [] => {
    if (call.outcome === 'rejected' && spurious) return [];
    if (call.entries === undefined) return call;
    const mayBeStale = call.revision === undefined ? stale : decreased || (stale && inconsistent);
    return mayBeStale || inconsistent ? { ...call, revision: undefined, isAtomic: false, mayBeStale } : call;
  });
  return { ...kv, calls };
}

/**
 * `conflicting` and `decreased`, once a write has shown them: revisions are no order, so nothing can be checked against them. They still
 * serve as opaque versions, unless a key's own results disagree about them.
 */
export function withoutRevisions(kv: KvHistory, { contradictions }: Facts): KvHistory {
  const keepsVersions = contradictions.every((each) => 'first' in each && each.first.key !== each.seen.key);
  const usesRevisions = kv.dialect.versions === 'none';
  const versionOf = (version: Entry['version'], revision: number | undefined): Entry['version'] =>
    !keepsVersions ? undefined : usesRevisions ? revision?.toString() : version;
  const calls = kv.calls.flatMap((call): KvCall | [] => {
    const { condition, outcome, version, revision, entries } = call;
    const needs =
      typeof condition === 'object'
        ? { version: versionOf(condition.version, condition.modRevision) }
        : condition;
    if (outcome === 'rejected' && typeof needs === 'object' && needs.version === undefined) return [];
    return {
      ...call,
      condition: needs,
      revision: undefined,
      version: entries === undefined && call.f !== 'delete' ? versionOf(version, revision) : undefined,
      entries: entries?.map((each) => ({
        ...each,
        version: versionOf(each.version, each.modRevision),
        modRevision: undefined,
      })),
    };
  });
  const versions = !keepsVersions ? 'none' : usesRevisions ? 'opaque' : kv.dialect.versions;
  return {
    dialect: { ...kv.dialect, versions, hasRevisions: false, hasTombstones: false },
    calls,
    watches: [],
  };
}
