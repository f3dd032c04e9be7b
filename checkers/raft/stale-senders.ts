// Finds the nodes that keep sending requests of a term which they know to be over. Raft is safe under any delay, so that breaks no
// rule, but a thread of that term is probably stuck.

import { DefaultMap } from './collections.ts';
import { isRequest, type RaftEvent, type RaftMessage } from './events.ts';

/** Less may be a queue that drains, or the retries of one call. */
const minRequests = 10;
const minDurationNanos = 5e9;

export type StaleSender = {
  readonly node: string;
  readonly term: number;
  readonly laterTerm: number;
  readonly requests: number;
  /** The sum of the intervals between these requests that had no fault. */
  readonly durationNanos: number;
  readonly lastSentAt: number;
};

export interface Period {
  readonly from: number;
  readonly to: number;
}

/** One process in one Raft group. */
class Sender {
  knownTerm = 0;
  readonly byOldTerm = new Map<number, StaleSender>();
}

/** Those that still do so after the last fault, each once. Few runs go on for long after that, so the time between faults counts too. */
export function staleSendersIn(
  events: Iterable<RaftEvent>,
  faults: readonly Period[],
): readonly StaleSender[] {
  const isCalm = (start: number, end: number): boolean =>
    faults.every(({ from, to }) => to <= start || from > end);
  const senders = new DefaultMap<string, DefaultMap<string, Sender>>(
    () => new DefaultMap(() => new Sender()),
  );
  const found = new Map<string, StaleSender>();
  for (const event of events) {
    if (event.kind === 'start') {
      senders.delete(event.node);
      continue;
    }
    const { kind, node, time, message } = event;
    const sender = senders.of(node).of(message.group ?? '');
    sender.knownTerm = Math.max(sender.knownTerm, begunTerm(message));
    if (kind !== 'send' || !isRequest(message)) continue;
    const { term } = message;
    // A zero may be a field that was left unset.
    if (term === 0 || term >= sender.knownTerm || !isCalm(time, time)) continue;
    const { requests = 0, durationNanos = 0, lastSentAt = time } = sender.byOldTerm.get(term) ?? {};
    const stale = {
      node,
      term,
      laterTerm: sender.knownTerm,
      requests: requests + 1,
      durationNanos: durationNanos + (isCalm(lastSentAt, time) ? time - lastSentAt : 0),
      lastSentAt: time,
    };
    sender.byOldTerm.set(term, stale);
    if (stale.requests >= minRequests && stale.durationNanos >= minDurationNanos && isCalm(time, Infinity))
      found.set(node, stale);
  }
  return [...found.values()];
}

/** The messages of an election do not count, since a pre-vote names a term that may never begin. */
function begunTerm(message: RaftMessage): number {
  return message.type === 'append' || message.type === 'append-reply' ? message.term : 0;
}
