import { expect, test } from 'vitest';
import type { Json } from '../../../../checkers/json.ts';
import type { TrafficEvent } from '../../../core/traffic-tap.ts';
import type { RaftRole } from '../../../facts/raft-roles.ts';
import type { Conversation } from '../../../traffic/conversation.fixture.ts';
import { callee, caller, recorded } from '../../../traffic/protocols/recorded.fixture.ts';
import { NetworkSource } from './network-source.ts';
import { unrelated } from './read-message.ts';

const append = { term: 1, prevLogIndex: 0, prevLogTerm: 0, entries: [], leaderCommit: 0 };
const raftMessage = (_: Json, label: string) => (label === '/gossip' ? {} : undefined);
const role = { nodes: ['n1', 'n2'], system: { raftMessage } } as unknown as RaftRole;

/** Each event's time is its index. */
function record(...traffic: readonly object[]) {
  const take = () => traffic.map((event, time) => ({ ...event, time }) as unknown as TrafficEvent);
  const source = new NetworkSource({ async start() {}, setLimit() {}, take }, [role], () => ({
    directories: [],
  }));
  source.read();
  const events = [...source.events(0)];
  return { source, events, sent: events.flatMap((event) => (event.kind === 'send' ? event.message : [])) };
}

const start = (node: string) => ({ kind: 'start', node });
const open = (connection: number) => [
  { kind: 'open', stream: 2 * connection, from: 'n1', to: 'n2' },
  { kind: 'open', stream: 2 * connection + 1, from: 'n2', to: 'n1' },
];
const talk = (connection: number, conversation: Conversation) =>
  conversation.flatMap(([side, bytes]) => {
    const stream = 2 * connection + (side === 'caller' ? 0 : 1);
    return [
      { kind: 'send', stream, bytes },
      { kind: 'deliver', stream, size: bytes.length },
    ];
  });
const say = (connection: number, json: Json) => talk(connection, [caller(JSON.stringify(json))]);
const datagram = (from: string, text: string) => ({
  kind: 'send-datagram',
  datagram: 0,
  from,
  to: 'n2',
  bytes: Buffer.from(text),
});

function call(path: string, json: Json) {
  const body = JSON.stringify(json);
  const conversation = [
    caller(`POST ${path} HTTP/1.1\r\nContent-Length: ${body.length}\r\n\r\n${body}`),
    callee('HTTP/1.1 200 OK\r\n\r\n{"term":1,"success":true}'),
  ];
  return record(...open(4), ...talk(4, conversation));
}

test('a response has the ID of its request, and an arrival refers to its send', () => {
  const { source, sent, events } = call('/append', append);
  expect(source.hasRequests).toBe(true);
  expect(sent).toMatchObject([
    { type: 'append', id: '4.0' },
    { type: 'append-reply', id: '4.0' },
  ]);
  expect(events[1]).toEqual({ ...events[0], kind: 'receive', time: 3, node: 'n2', peer: 'n1', sentAs: 0 });
});

test('the response to an unread request is unread', () => {
  expect(call('/forward', { key: 'k' }).sent).toMatchObject([
    { type: 'other', id: '4.0' },
    { type: 'other', id: '4.0', outline: expect.stringContaining('success') },
  ]);
});

test('what raftMessage maps to {} is unrelated, and so is its response', () => {
  expect(call('/gossip', append).sent).toMatchObject([unrelated, unrelated]);
});

test('a message from outside the role is unrelated', () => {
  expect(record(datagram('app', JSON.stringify(append))).sent).toEqual([unrelated]);
});

test('heartbeats alone do not show that a store speaks Raft', () => {
  const { source, sent } = record(datagram('n1', '{"type":"heartbeat","term":1}'));
  expect(sent).toHaveLength(1);
  expect(source.hasRequests).toBe(false);
});

test('a message arrives with its last byte', () => {
  const bytes = Buffer.from(`${JSON.stringify(append)}\n`);
  const deliveries = [bytes.length - 2, 1, 1].map((size) => ({ kind: 'deliver', stream: 0, size }));
  const { events } = record(...open(0), { kind: 'send', stream: 0, bytes }, ...deliveries);
  expect(events.map(({ time }) => time)).toEqual([2, 4]);
});

test('what a killed process had written is sent before the restart, and arrives after it', () => {
  const { events } = record(
    start('n1'),
    ...open(0),
    start('n1'),
    ...open(1),
    ...say(1, { ...append, term: 2 }),
    ...say(0, append),
  );
  expect(events).toMatchObject([
    { kind: 'start' },
    { kind: 'send', time: 3, message: { term: 1 } },
    { kind: 'start', time: 3 },
    { kind: 'send', message: { term: 2 } },
    { kind: 'receive', message: { term: 2 }, sentAs: 3 },
    { kind: 'receive', message: { term: 1 }, sentAs: 1 },
  ]);
});

test('a new process receives nothing on the connections of the old one', () => {
  const { events } = record(...open(0), start('n2'), ...say(0, append));
  expect(events.map(({ kind }) => kind)).toEqual(['start', 'send']);
});

test('the recording ends at a gap', () => {
  const { source, sent } = record(
    ...open(0),
    ...say(0, append),
    { kind: 'gap', reason: 'lost' },
    ...say(0, append),
  );
  expect(sent).toHaveLength(1);
  expect(source.cutOffReason).toBe('lost');
});

test("beside a Raft library's transport, only damage to that transport leaves doubt", () => {
  const gossip = datagram('n1', 'x'.repeat(100));
  const raft = [...open(0), ...talk(0, recorded('hashicorp-raft', 'election'))];
  const unread = (...traffic: object[]) => record(...traffic).sent.filter(({ type }) => type === 'other');
  expect(unread(gossip)).toHaveLength(1);
  expect(unread(gossip, ...raft, gossip)).toHaveLength(0);
  expect(unread(...raft, ...talk(0, [caller('\xff')]))).toEqual([{ type: 'other', mayHoldEntries: true }]);
});

test('unreadable bytes count as sent', () => {
  const { source } = record(...open(0), ...talk(0, [caller('\xff'.repeat(50_000))]));
  expect(source.sentBytes).toBe(50_000);
});
