import { expect, test } from 'vitest';
import type { RaftEvent, RaftMessage } from '../../../../checkers/raft/events.ts';
import { AppendEvidence } from './append-evidence.ts';

const sends = (node: string, message: RaftMessage, seconds = 9): RaftEvent => ({
  kind: 'send',
  time: seconds * 1e9,
  node,
  peer: 'n3',
  message,
});
const append = { type: 'append', term: 2, entries: [] } as const;
const heartbeat = { type: 'heartbeat', term: 2 } as const;
const leads = sends('n1', append);

test.each<[string, RaftEvent[], string[] | undefined]>([
  ['a deposed leader still sends', [leads, sends('n2', { ...append, term: 1 })], ['n1']],
  ['the leader has gone silent', [sends('n1', append, 1)], []],
  ['it is idle', [sends('n1', append, 1), sends('n1', heartbeat)], ['n1']],
  ['it has restarted', [leads, { kind: 'start', time: 9e9, node: 'n1' }], []],
  ['it has seen a later term', [leads, sends('n1', { type: 'vote-reply', term: 3 })], []],
  ['it answers a pre-vote', [leads, sends('n1', { type: 'vote-reply', term: 3, isPreVote: true })], ['n1']],
  ['there are only heartbeats', [sends('n1', heartbeat)], undefined],
  ['appends give no index', [sends('n1', { ...append, omitsIndex: true })], undefined],
  ['there are two groups', [leads, sends('n2', { ...append, group: 'b' })], undefined],
  ['another role has a leader too', [leads, sends('db1', { ...append, term: 5, group: 'db' })], ['n1']],
])('who leads if %s', (_, events, expected) => {
  const evidence = new AppendEvidence();
  for (const event of events) evidence.observe(event);
  expect(evidence.leadersAmong(['n1', 'n2', 'n3'], 10e9)?.map(({ node }) => node)).toEqual(expected);
});
