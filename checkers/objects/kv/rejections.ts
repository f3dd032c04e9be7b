// Places a rejected `create` or `update` in the order of revisions. It returns no revision, but it has read its key: at some revision, its
// condition must have been false.

import type { History } from '../../history/history.ts';
import type { Operation } from '../../history/operation.ts';
import type { Change, ChangeLog } from './change-log.ts';
import { conditionFailed, expectedVersion, sameVersion } from './kv-calls.ts';

/** A range of revisions in which the condition of a rejected write was true. */
export interface ConditionHeld {
  /** The change that made it true; undefined if the key had never been written. */
  readonly since: Change | undefined;
  /** The key's next change; undefined if there is none. */
  readonly until: Change | undefined;
}

export function isRejection(history: History, { id, call: { f } }: Operation): boolean {
  const completion = f === 'create' || f === 'update' ? history.partner(id) : -1;
  return completion !== -1 && history.error(completion)?.code === conditionFailed;
}

/** Undefined if the condition may have been false at `revision`, or if a write with an unknown revision may have made it false. */
export function conditionHeld(
  { call }: Operation,
  revision: number,
  log: ChangeLog,
): ConditionHeld | undefined {
  const { f, key = '' } = call;
  const since = log.latest(key, revision);
  const isTrue =
    f === 'create'
      ? since?.value === undefined
      : since?.value !== undefined && sameVersion(since.revision, expectedVersion(call));
  if (!isTrue) return undefined;
  const until = log.next(key, revision);
  return log.mayHideAny(key, since?.revision ?? -Infinity, until?.revision ?? Infinity)
    ? undefined
    : { since, until };
}
