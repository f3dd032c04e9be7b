import { expect, test } from 'vitest';
import type { Json } from '../../../checkers/json.ts';
import type { TapEvent, TappedMessage } from '../../core/message-tap.ts';
import { NetworkSource } from './network-source.ts';
import { mergeLogs } from './packing/merge-logs.ts';
import { type RaftRole, unrelated } from './read-message.ts';

const append = { term: 1, prevLogIndex: 0, prevLogTerm: 0, entries: [], leaderCommit: 0 };
const raftMessage = (_: Json, label: string) => (label === '/gossip' ? {} : undefined);
const role = { nodes: ['n1', 'n2'], system: { raftMessage } } as unknown as RaftRole;

function record(...messages: readonly TappedMessage[]) {
  const tapped = messages.flatMap((message): TapEvent[] => [
    { kind: 'send', time: 1, message },
    { kind: 'receive', time: 2, message },
  ]);
  const source = new NetworkSource({ setLimit() {}, take: () => tapped }, [role]);
  source.read();
  const events = [...mergeLogs(source.logs)];
  return { source, events, sent: events.flatMap((event) => (event.kind === 'send' ? event.message : [])) };
}

function call(label: string, json: Json) {
  return record(
    { from: 'n1', to: 'n2', channel: 4, exchange: { number: 7, isResponse: false }, json, label },
    {
      from: 'n2',
      to: 'n1',
      channel: 4,
      exchange: { number: 7, isResponse: true },
      json: { term: 1, success: true },
    },
  );
}

test('a response has the ID of its request, and an arrival refers to its send', () => {
  const { source, sent, events } = call('/append', append);
  expect(source.hasRequests).toBe(true);
  expect(sent).toMatchObject([
    { type: 'append', id: '4.7' },
    { type: 'append-reply', id: '4.7' },
  ]);
  expect(events[1]).toEqual({ ...events[0], kind: 'receive', time: 2, node: 'n2', peer: 'n1', sentAs: 0 });
});

test('the response to an unread request is unread', () => {
  expect(call('/forward', { key: 'k' }).sent).toMatchObject([
    { type: 'other', id: '4.7' },
    { type: 'other', id: '4.7', outline: expect.stringContaining('success') },
  ]);
});

test('what raftMessage maps to {} is unrelated, and so is its response', () => {
  expect(call('/gossip', append).sent).toMatchObject([unrelated, unrelated]);
});

test('a message from outside the role is unrelated', () => {
  expect(record({ from: 'app', to: 'n1', json: append }).sent).toEqual([unrelated]);
});

test('heartbeats alone do not show that a store speaks Raft', () => {
  expect(record({ from: 'n1', to: 'n2', json: { type: 'heartbeat', term: 1 } }).source.hasRequests).toBe(
    false,
  );
});
