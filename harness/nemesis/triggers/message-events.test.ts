import { expect, it } from 'vitest';
import type { RaftMessage } from '../../../checkers/raft/events.ts';
import { MessageEvents } from './message-events.ts';

/** Requests go from n1 to n2, and replies the other way. */
function namesOf(messages: readonly object[]): readonly string[] {
  const events = new MessageEvents();
  return (messages as RaftMessage[]).map((message) => {
    const [node, peer] = message.type.endsWith('-reply') ? ['n2', 'n1'] : ['n1', 'n2'];
    return events.name({ kind: 'send', time: 0, node, peer, message });
  });
}

const append = (term: number, count: number, id?: string) => ({
  type: 'append',
  term,
  prev: { term: 1, index: 10 },
  entries: Array.from({ length: count }, () => ({ term })),
  id,
});
const reply = (more = {}) => ({ type: 'append-reply', term: 2, success: true, ...more });

it("calls a leader's first append of each term its election", () => {
  expect(namesOf([append(2, 0), append(2, 1), append(2, 0), append(3, 1)])).toEqual([
    'election',
    'append',
    'heartbeat',
    'election',
  ]);
});

it('names a reply after what it acknowledges', () => {
  const snapshot = { type: 'snapshot', term: 2, last: { term: 2, index: 50 } };
  const messages = [append(2, 0), reply(), append(2, 2), reply(), reply(), snapshot, reply()];
  expect(namesOf(messages).filter((name) => name.endsWith('-reply'))).toEqual([
    'heartbeat-reply',
    'append-reply',
    'heartbeat-reply',
    'snapshot-reply',
  ]);
});

it('matches replies by their IDs where messages have them', () => {
  const messages = [append(2, 1, 'a'), append(2, 0, 'b'), reply({ id: 'b' }), reply({ id: 'a' })];
  expect(namesOf(messages).slice(2)).toEqual(['heartbeat-reply', 'append-reply']);
});

it('tells refusals and pre-votes apart', () => {
  const vote = { type: 'vote', term: 2 };
  expect(namesOf([reply({ success: false }), vote, { ...vote, isPreVote: true }, { type: 'other' }])).toEqual(
    ['append-refusal', 'vote', 'pre-vote', 'message'],
  );
});
