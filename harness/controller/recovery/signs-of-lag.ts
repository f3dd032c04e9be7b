// What Raft's messages say about a node that acknowledges nothing. Pure.

import type { RaftEvent, Transfer } from '../../../checkers/raft/events.ts';
import type { Lag } from './lagging-followers.ts';

type Debt = Pick<Lag, 'node' | 'owed'>;

/** When the node was last sent what it owes, or campaigned without it; `-Infinity` if it never was or did. */
export function lastSignOfLag(events: Iterable<RaftEvent>, debt: Debt): number {
  let time = -Infinity;
  for (const event of events)
    if (event.kind === 'send' && showsLag(event, debt)) time = Math.max(time, event.time);
  return time;
}

function showsLag({ node: sender, peer, message }: Transfer, { node, owed }: Debt): boolean {
  if (message.type === 'vote')
    return sender === node && message.last !== undefined && message.last.index < owed;
  if (peer !== node) return false;
  // A heartbeat may have a previous index of zero, wherever its receiver is.
  if (message.type === 'append') return message.entries.length > 0 && (message.prev?.index ?? 0) < owed;
  return message.type === 'snapshot';
}
