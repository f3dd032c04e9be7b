// The checks of a key-value store that span several keys or need no search: revisions, lists and watches.

import { timedOutFinalPhase } from '../../faults/final-timeout.ts';
import type { History } from '../../history/history.ts';
import type { Operation } from '../../history/operation.ts';
import { list } from '../../linearizability/explain/describe-operation.ts';
import { plural } from '../../plural.ts';
import type { Anomalies, Inconclusive, ObjectAnalysis, ObjectOperations, Total } from '../object-checker.ts';
import { type Change, ChangeLog } from './change-log.ts';
import { isKeyWrite, refusesKvCall, replyOf } from './kv-calls.ts';
import { kvClause } from './kv-text.ts';
import { Lifetimes } from './lifetimes.ts';
import { findDecreasing } from './monotonic-revisions.ts';
import { observationsOf, strayEntry } from './observations.ts';
import { isRejection } from './rejections.ts';
import { checkSnapshot } from './snapshots.ts';
import { Watch, watchKinds } from './watches.ts';
import { Writes } from './writes.ts';

const kinds = ['unexpected', 'decreased', 'conflicting', 'stale', 'spurious', 'inconsistent', ...watchKinds];

export const kvAnalysis: ObjectAnalysis = {
  name: 'kv',
  kinds,
  implies: { decreased: ['spurious'], conflicting: ['spurious'], stale: ['spurious'] },
  countedPerResult: kinds,
  counts: ['gets', 'lists', 'watches', 'events'],
  promise,
  inconclusive,
  isWhole: true,
  refuses: refusesKvCall,
  describe: kvClause,
  analyse,
};

/** A call that fails this often and never succeeds was not tested. */
const maxFailures = 10;

function analyse(object: ObjectOperations, found: Anomalies): string | undefined {
  const { history, operations, failed } = object;
  const writes = new Writes(operations);
  const done = operations.filter(({ result }) => result !== undefined);
  const reads = done.filter(({ call: { f } }) => f === 'get' || f === 'list');
  const polls = done.filter(({ call: { f } }) => f === 'watch' || f === 'poll');
  const obstacle = whyUncheckable(object, writes, polls);
  if (obstacle !== undefined) return obstacle;
  const log = writes.hasRevisions ? changeLogOf(writes, reads.concat(polls), found) : undefined;
  const answered = done.concat(failed.filter((operation) => isRejection(history, operation)));
  answered.sort((a, b) => a.invokedAt - b.invokedAt);
  findDecreasing(history, answered, log, found);
  found.count('revisions', Number(writes.hasRevisions));
  const lifetimes = new Lifetimes(history, writes);
  for (const read of reads) {
    const reply = replyOf(read.call.f, read.result?.value);
    found.count(read.call.f === 'get' ? 'gets' : 'lists');
    const stray = read.call.f === 'list' ? strayEntry(read, reply) : undefined;
    const seen = observationsOf(read, reply, writes);
    if (stray !== undefined) found.find('unexpected', () => stray);
    else if (log !== undefined && reply.revision !== undefined)
      checkSnapshot(read, reply.revision, seen, log, found);
    else lifetimes.check(read, seen, reply.atomic === true || reply.revision !== undefined, found);
  }
  if (log !== undefined) {
    checkEmptyDeletes(done, log, found);
    checkWatches(object, log, found);
  }
  return reads.length + polls.length === 0 ? 'no get, list or watch succeeded' : whyUntested(object);
}

function whyUncheckable(
  { operations }: ObjectOperations,
  writes: Writes,
  polls: readonly Operation[],
): string | undefined {
  if (polls.length > 0 && writes.byKey.size > 0 && !writes.hasRevisions)
    return 'no write returned a revision, without which watches cannot be checked';
  const { batchedKeys } = writes;
  if (batchedKeys.size === 0) return undefined;
  const shared = operations.find(
    ({ call: { f, key = '' } }) => (f === 'get' || isKeyWrite(f)) && batchedKeys.has(key),
  );
  return (
    shared &&
    `key ${shared.call.key} is used by a batch and by a ${shared.call.f}, which cannot be checked together`
  );
}

function whyUntested({ history, operations, failed }: ObjectOperations): string | undefined {
  const answered = new Set<string>();
  const failures = new Map<string, number>();
  for (const operation of operations.concat(failed)) {
    const { f } = operation.call;
    if (answered.has(f)) continue;
    if (operation.result !== undefined || isRejection(history, operation)) answered.add(f);
    else failures.set(f, (failures.get(f) ?? 0) + 1);
  }
  const untested = [...failures].flatMap(([f, count]) =>
    count >= maxFailures && !answered.has(f) ? [f] : [],
  );
  return untested.length === 0 ? undefined : `no ${untested.join(' or ')} succeeded`;
}

function changeLogOf(writes: Writes, observers: readonly Operation[], found: Anomalies): ChangeLog {
  const log = new ChangeLog(writes, found);
  for (const witness of observers) {
    const { f, key = '' } = witness.call;
    const reply = replyOf(f, witness.result?.value);
    const entries = f === 'get' ? [{ key, value: reply.value, version: reply.version }] : reply.entries;
    for (const { key: seenKey, value, version } of entries ?? []) {
      if (value !== undefined && version !== undefined)
        log.add({ key: seenKey, value, revision: Number(version), witness });
    }
    for (const { events = [] } of reply.responses ?? []) {
      for (const event of events)
        log.add({ key: event.key, value: event.value ?? undefined, revision: event.revision, witness });
    }
  }
  log.seal();
  return log;
}

/** A delete that found nothing has read the key at its revision. */
function checkEmptyDeletes(operations: readonly Operation[], log: ChangeLog, found: Anomalies): void {
  for (const operation of operations) {
    const { f, key = '' } = operation.call;
    const { deleted, revision } = f === 'delete' ? replyOf(f, operation.result?.value) : {};
    if (deleted === false && revision !== undefined)
      checkSnapshot(operation, revision, [{ key }], log, found);
  }
}

function checkWatches(
  { history, operations, failed }: ObjectOperations,
  log: ChangeLog,
  found: Anomalies,
): void {
  const open = new Map<number, Watch>();
  const calls = operations.concat(failed).filter(({ call: { f } }) => f === 'watch' || f === 'poll');
  for (const operation of calls.sort((a, b) => a.invokedAt - b.invokedAt)) {
    const { call, process, result } = operation;
    // A poll that failed may have consumed responses.
    if (result === undefined) open.delete(process);
    else if (call.f === 'watch') {
      open.set(process, new Watch(operation, log, found));
      found.count('watches');
    }
    open.get(process)?.receive(operation, replyOf(call.f, result?.value).responses ?? []);
  }
  const finalFrom = timedOutFinalPhase(history);
  if (finalFrom === undefined) return;
  found.count('timeouts');
  for (const watch of open.values())
    watch.checkCaughtUp((change, poll) => isOverdue(history, finalFrom, change, poll));
}

/** Whether the change had been known for half of the final phase when the poll began. */
function isOverdue(history: History, finalFrom: number, { witness }: Change, poll: Operation): boolean {
  const start = history.time(finalFrom);
  const waited = history.time(poll.invokedAt) - Math.max(start, history.time(witness.completedAt));
  return waited >= (history.time(history.length - 1) - start) / 2;
}

function inconclusive(total: Total, allow: readonly string[]): Inconclusive | undefined {
  if (total('watches') === 0 || allow.includes('unseen')) return undefined;
  if (total('timeouts') > 0)
    return { summary: 'the watches had not caught up at the final timeout', lack: { of: 'final-polls' } };
  return total('events') === 0
    ? { summary: 'no watch delivered an event', lack: { of: 'success' } }
    : undefined;
}

function promise(total: Total): string {
  const shown = [
    ...(total('revisions') > 0 ? ['revisions never decreased'] : []),
    ...(total('lists') > 0 ? [`${plural(total('lists'), 'list')} matched the writes`] : []),
    ...(total('events') > 0
      ? [`watches delivered ${plural(total('events'), 'event')} in order and without gaps`]
      : []),
  ];
  return shown.length === 0 ? 'no read was stale' : list(shown);
}
