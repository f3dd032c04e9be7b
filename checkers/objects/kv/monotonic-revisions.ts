// Checks that revisions never decrease in real time, and that every write gets a new one.

import type { History } from '../../history/history.ts';
import type { Operation } from '../../history/operation.ts';
import { actor, earlier } from '../../linearizability/explain/explanation.ts';
import type { Anomalies, Anomaly } from '../object-checker.ts';
import { isKeyWrite, replyOf } from './kv-calls.ts';

interface Stamp {
  readonly operation: Operation;
  readonly revision: number;
  readonly isNew: boolean;
}

/** `operations`: the completed ones, by invocation. Watches are left out, since they may lag. */
export function findDecreasing(history: History, operations: readonly Operation[], found: Anomalies): void {
  /** The stamps that are in flight, by completion. */
  const pending = new Map<number, Stamp>();
  let index = 0;
  let newest: Stamp | undefined;
  for (const operation of operations) {
    const { f } = operation.call;
    const isWrite = f === 'batch' || isKeyWrite(f);
    const { revision, deleted } = replyOf(f, operation.result?.value);
    if (revision === undefined || !(isWrite || f === 'get' || f === 'list')) continue;
    for (; index < operation.invokedAt; index++) {
      const completed = history.type(index) === 'ok' ? pending.get(index) : undefined;
      if (completed === undefined) continue;
      pending.delete(index);
      if (newest === undefined || completed.revision > newest.revision) newest = completed;
    }
    const stamp = { operation, revision, isNew: f === 'delete' ? deleted === true : isWrite };
    const before = newest;
    if (before === undefined || revision > before.revision) pending.set(operation.completedAt, stamp);
    else if (stamp.isNew || revision < before.revision)
      found.find('decreased', () => decreased(history, before, stamp));
  }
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
