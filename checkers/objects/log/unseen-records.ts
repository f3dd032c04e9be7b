// Finds acknowledged records that no poll returned, although no consumer got past them. A log may deliver late, so such a record is a
// violation only if final polls waited for it.

import type { Operation } from '../../history/operation.ts';
import { valueText } from '../../linearizability/explain/describe-operation.ts';
import { actor, earlier } from '../../linearizability/explain/explanation.ts';
import { plural } from '../../plural.ts';
import { isInteger } from '../counter/amount.ts';
import type { Anomalies, Anomaly, Inconclusive, Total } from '../object-checker.ts';
import type { EmptyPoll, LogOperations } from './split-logs.ts';

export interface UnseenRecord {
  readonly send: Operation;
  /** Absent if the send returned none. */
  readonly offset?: number;
}

/** `lastDelivered`: the highest offset that a poll returned, or -1. */
export function findUnseen(
  log: LogOperations,
  records: readonly UnseenRecord[],
  lastDelivered: number,
  found: Anomalies,
): void {
  // A consumer that is behind the others, on a lagging node for example, says nothing about the end of the log.
  const atEnd = log.emptyPolls.filter(({ poll }) => (startOf(poll) ?? Infinity) > lastDelivered);
  const lastPolls = [atEnd.findLast(({ isFinal }) => isFinal), atEnd.at(-1)];
  for (const record of records) {
    const isAhead = record.offset === undefined || record.offset > lastDelivered;
    const witness = isAhead ? lastPolls.find((each) => each && missed(each, record)) : undefined;
    if (witness?.isFinal === true && !log.mayBeDelayed)
      found.find('unseen', () => unseen(log, record, witness.poll));
    else found.count(witness !== undefined || log.timedOut ? 'pending' : 'unpolled');
    if (log.mayBeDelayed) found.count('delayed');
  }
}

/** Whether the poll began after the record was acknowledged, and not past it. */
function missed({ poll }: EmptyPoll, { send, offset = Infinity }: UnseenRecord): boolean {
  return send.completedAt < poll.invokedAt && (startOf(poll) ?? 0) <= offset;
}

function startOf({ call }: Operation): number | undefined {
  return isInteger(call.value) ? call.value : undefined;
}

function unseen({ history }: LogOperations, { send, offset }: UnseenRecord, poll: Operation): Anomaly {
  const { value = null } = send.call;
  const record = `${valueText(value)}${offset === undefined ? '' : ` at offset ${offset}`}`;
  const acknowledged = `${actor(send)} had acknowledged ${record}${earlier(history, send, poll)}`;
  return {
    shape: 'lost-element',
    title: 'undelivered record',
    mayBeLost: true,
    happened: `a final poll at ${actor(poll)} returned nothing, though ${acknowledged}`,
    because: [
      `no poll returned ${valueText(value)}`,
      'every acknowledged record must be delivered eventually',
    ],
    operations: [send, poll],
    evidence: { element: value, addedBy: send },
  };
}

/** Why a history without violations is still not valid; undefined if it is valid. */
export function undeliveredReason(total: Total, allow: readonly string[]): Inconclusive | undefined {
  const [pending, unpolled] = [total('pending'), total('unpolled')];
  const isUnproven = pending > 0 || (unpolled > 0 && total('delivered') === 0);
  if (!isUnproven || allow.includes('unseen')) return undefined;
  const neverSeen = `no poll returned ${plural(pending + unpolled, 'acknowledged record')}`;
  const whyLate =
    total('delayed') > 0
      ? 'which is not a violation, because a clock or disk fault may delay delivery'
      : 'and no final poll reached the end of the log to rule out late delivery';
  const summary = `${neverSeen}, ${pending === 0 ? 'or any other' : whyLate}`;
  return { summary, lack: { of: 'final-polls' } };
}
