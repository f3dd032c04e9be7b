// Checks that revisions never decrease in real time, and that every write gets a new one. A rejected write counts as a read at the earliest
// revision that can explain it.

import { hasWritten } from '../facts/writes.ts';
import type { KvCall } from '../specification/kv-history.ts';
import type { ChangeLog, KnownChange } from './change-log.ts';
import type { Finding, Findings } from './findings.ts';

interface Stamp {
  readonly call: KvCall;
  readonly revision: number;
  /** Set for a rejected write, whose revision is inferred. */
  readonly rejection?: Rejection;
}

/** A rejected write, with a range of revisions in which its condition was true. */
interface Rejection {
  readonly call: KvCall;
  /** The newest stamp that completed before it began. */
  readonly before: Stamp | undefined;
  /** The change that made the condition true; undefined if the key had never been written. */
  readonly since: KnownChange | undefined;
  /** The key's next change; undefined if there is none. */
  readonly until: KnownChange | undefined;
}

/** Watches are ignored, since they may lag, and so are rejections without a `log`. Returns whether the revision of a write was too low. */
export function findDecreasing(
  calls: readonly KvCall[],
  log: ChangeLog | undefined,
  found: Findings,
): boolean {
  /** The stamps that are in flight, by completion. */
  const pending = new Map<number, Stamp>();
  let position = 0;
  let newest: Stamp | undefined;
  let hasLowWrite = false;
  for (const call of calls) {
    // A list of an earlier snapshot counts as invoked back then.
    if (call.invokedAt !== call.id) continue;
    for (; position < call.invokedAt; position++) {
      const completed = pending.get(position);
      if (completed === undefined) continue;
      pending.delete(position);
      if (newest === undefined || completed.revision > newest.revision) newest = completed;
    }
    const before = newest;
    const { revision, outcome } = call;
    const stamp =
      revision === undefined
        ? log && outcome === 'rejected' && inferStamp(call, before, log, found)
        : { call, revision };
    if (!stamp) continue;
    if (before === undefined || stamp.revision > before.revision) pending.set(call.completedAt, stamp);
    else if (hasWritten(call) || stamp.revision < before.revision) {
      const { rejection } = before;
      hasLowWrite ||= rejection === undefined && call.entries === undefined;
      if (rejection === undefined) found.add('decreased', () => decreased(before, stamp, found));
      else found.add('spurious', () => spurious(rejection, stamp, found));
    }
  }
  return hasLowWrite;
}

/** Undefined if the rejection shows no newer revision than `before`. Reports one that no revision can explain. */
function inferStamp(
  call: KvCall,
  before: Stamp | undefined,
  log: ChangeLog,
  found: Findings,
): Stamp | undefined {
  const { key, condition } = call;
  const [since, until] = log.around(key, before?.revision ?? -Infinity);
  const held =
    condition === 'absent'
      ? since?.isDelete !== false
      : since?.isDelete === false &&
        condition?.version === undefined &&
        condition?.modRevision === since.revision;
  const range = [since?.revision ?? -Infinity, until?.revision ?? Infinity] as const;
  if (!held || log.mayHide(key, 'puts', ...range) || log.mayHide(key, 'deletes', ...range)) return undefined;
  const rejection = { call, before, since, until };
  if (until !== undefined) return { call, revision: until.revision, rejection };
  found.add('spurious', () => spurious(rejection, undefined, found));
  return undefined;
}

/** `later`: began after the rejection, and shows that the key's next change had not happened yet. */
function spurious(rejection: Rejection, later: Stamp | undefined, found: Findings): Finding {
  const { call, before, since, until } = rejection;
  const { id, f, key, condition } = call;
  const state = condition === 'absent' ? 'absent' : `at version ${found.revision(since?.revision as number)}`;
  const began =
    before === undefined || since === undefined
      ? []
      : [
          `key ${key} was ${state} after ${found.change(since)}`,
          `${found.actor(before.call.id)} had seen revision ${found.revision(before.revision)} before the ${f} began`,
        ];
  const ended =
    until === undefined || later === undefined
      ? `key ${key} was ${since === undefined ? 'never written' : 'not written again'}`
      : `${found.change(until)} came too late: ${found.actor(later.call.id)} began after the rejection, and returned revision ${found.revision(later.revision)}`;
  return {
    shape: 'stale-read',
    title: 'spurious rejection',
    happened: `the ${f} of ${key} by ${found.actor(id)} was rejected, though ${key} was ${state}`,
    because: [...began, ended],
    operations: [later?.call.id, ...supportOf(rejection).reverse()],
    element: 'the rejection',
    fault: 'unexpected',
  };
}

/** The rejected write, then the operations from which its revision was inferred. */
function supportOf(last: Rejection): (number | undefined)[] {
  const operations: (number | undefined)[] = [];
  for (let rejection: Rejection | undefined = last; rejection !== undefined;) {
    const { call, since, until, before }: Rejection = rejection;
    operations.push(call.id, since?.by, until?.by, since && before?.call.id);
    rejection = since && before?.rejection;
  }
  return operations;
}

function decreased(before: Stamp, { call, revision }: Stamp, found: Findings): Finding {
  const { id, f, key } = call;
  const isNew = hasWritten(call);
  const [low, high] = [found.revision(revision), found.revision(before.revision)];
  return {
    shape: isNew ? 'lost-write' : 'stale-read',
    title: revision === before.revision ? 'revision reused' : 'revision decreased',
    happened: `${found.actor(id)} returned revision ${low} for the ${f} of ${key}, though ${found.actor(before.call.id)} had returned revision ${high}${found.earlier(before.call.id, id)}`,
    because: [
      isNew
        ? 'a write gets a higher revision than any before it'
        : 'the revision of the store never decreases',
    ],
    operations: [before.call.id, id],
    element: `revision ${low}`,
    fault: 'out-of-order',
    least: high === String(before.revision) ? before.revision + Number(isNew) : undefined,
  };
}
