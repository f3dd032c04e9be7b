// Checks that revisions never decrease in real time, and that every write gets a new one. A rejected write counts as a read at the earliest
// revision that can explain it.

import type { History } from '../../history/history.ts';
import type { Operation } from '../../history/operation.ts';
import { actor, earlier } from '../../linearizability/explain/explanation.ts';
import type { Anomalies, Anomaly } from '../object-checker.ts';
import { type ChangeLog, changeText } from './change-log.ts';
import { expectedVersion, isKeyWrite, replyOf } from './kv-calls.ts';
import { type ConditionHeld, conditionHeld } from './rejections.ts';

interface Stamp {
  readonly operation: Operation;
  readonly revision: number;
  readonly isNew: boolean;
  /** Set for a rejected write, whose revision is inferred. */
  readonly rejection?: Rejection;
}

interface Rejection extends ConditionHeld {
  readonly operation: Operation;
  /** The newest stamp that completed before it began. */
  readonly before: Stamp | undefined;
}

/**
 * `operations`: the successful ones and the rejected writes, by invocation. Watches are ignored, since they may lag. Rejected writes are
 * ignored without a `log`.
 */
export function findDecreasing(
  history: History,
  operations: readonly Operation[],
  log: ChangeLog | undefined,
  found: Anomalies,
): void {
  /** The stamps that are in flight, by completion. */
  const pending = new Map<number, Stamp>();
  let index = 0;
  let newest: Stamp | undefined;
  for (const operation of operations) {
    for (; index < operation.invokedAt; index++) {
      const completed = history.type(index) === 'invoke' ? undefined : pending.get(index);
      if (completed === undefined) continue;
      pending.delete(index);
      if (newest === undefined || completed.revision > newest.revision) newest = completed;
    }
    const before = newest;
    const stamp =
      operation.result === undefined
        ? log && inferStamp(operation, before, log, found)
        : returnedStamp(operation);
    if (stamp === undefined) continue;
    if (before === undefined || stamp.revision > before.revision) pending.set(operation.completedAt, stamp);
    else if (stamp.isNew || stamp.revision < before.revision) {
      const { rejection } = before;
      if (rejection === undefined) found.find('decreased', () => decreased(history, before, stamp));
      else found.find('spurious', () => spurious(rejection, stamp));
    }
  }
}

function returnedStamp(operation: Operation): Stamp | undefined {
  const { f } = operation.call;
  const isWrite = f === 'batch' || isKeyWrite(f);
  const { revision, deleted } = replyOf(f, operation.result?.value);
  if (revision === undefined || !(isWrite || f === 'get' || f === 'list')) return undefined;
  return { operation, revision, isNew: f === 'delete' ? deleted === true : isWrite };
}

/** Undefined if the rejection shows no newer revision than `before`. Reports one that no revision can explain. */
function inferStamp(
  operation: Operation,
  before: Stamp | undefined,
  log: ChangeLog,
  found: Anomalies,
): Stamp | undefined {
  const held = conditionHeld(operation, before?.revision ?? -Infinity, log);
  if (held === undefined) return undefined;
  const rejection = { ...held, operation, before };
  if (held.until !== undefined) return { operation, revision: held.until.revision, isNew: false, rejection };
  found.find('spurious', () => spurious(rejection, undefined));
  return undefined;
}

/** `later`: began after the rejection, and shows that the key's next change had not happened yet. */
function spurious(rejection: Rejection, later: Stamp | undefined): Anomaly {
  const { operation, before, since, until } = rejection;
  const { f, key = '' } = operation.call;
  const state = f === 'create' ? 'absent' : `at version ${expectedVersion(operation.call)}`;
  const began =
    before === undefined || since === undefined
      ? []
      : [
          `key ${key} was ${state} after ${changeText(since)}`,
          `${actor(before.operation)} had seen revision ${before.revision} before the ${f} began`,
        ];
  const ended =
    until === undefined || later === undefined
      ? `key ${key} was ${since === undefined ? 'never written' : 'not written again'}`
      : `${changeText(until)} came too late: ${actor(later.operation)} began after the rejection, and returned revision ${later.revision}`;
  return {
    shape: 'stale-read',
    title: 'spurious rejection',
    happened: `the ${f} of ${key} by ${actor(operation)} was rejected, though ${key} was ${state}`,
    because: [...began, ended],
    operations: [later?.operation, ...supportOf(rejection).reverse()],
    evidence:
      until === undefined
        ? { element: since === undefined ? `${key} absent` : changeText(since), fault: 'lost' }
        : { element: changeText(until), fault: 'unexpected' },
  };
}

/** The rejected write, then the operations from which its revision was inferred. */
function supportOf(last: Rejection): (Operation | undefined)[] {
  const operations: (Operation | undefined)[] = [];
  for (let rejection: Rejection | undefined = last; rejection !== undefined; ) {
    const { operation, since, until, before }: Rejection = rejection;
    operations.push(operation, since?.witness, until?.witness, since && before?.operation);
    rejection = since && before?.rejection;
  }
  return operations;
}

function decreased(history: History, before: Stamp, { operation, revision, isNew }: Stamp): Anomaly {
  const { f, key = '' } = operation.call;
  const when = earlier(history, before.operation, operation);
  return {
    shape: isNew ? 'lost-write' : 'stale-read',
    title: revision === before.revision ? 'revision reused' : 'revision decreased',
    happened: `${actor(operation)} returned revision ${revision} for the ${f} of ${key}, though ${actor(before.operation)} had returned revision ${before.revision}${when}`,
    because: [
      isNew
        ? 'a write gets a higher revision than any before it'
        : 'the revision of the store never decreases',
    ],
    operations: [before.operation, operation],
    evidence: { found: `revision ${revision}`, least: before.revision + Number(isNew) },
  };
}
