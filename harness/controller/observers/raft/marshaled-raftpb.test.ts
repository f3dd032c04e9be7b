import { describe, expect, test } from 'vitest';
import { type Connection, line, post, readTraffic } from './traffic.fixture.ts';

/** By field number. Numbers and lengths are below 128. */
type Fields = Readonly<Record<number, number | string>>;
type Sent = readonly [from: number, fields: Fields];
type Transport = (sent: Sent) => Connection;

function marshal(fields: Fields): string {
  const parts = Object.entries(fields).map(([number, value]) =>
    typeof value === 'number'
      ? String.fromCharCode(Number(number) * 8, value)
      : String.fromCharCode(Number(number) * 8 + 2, value.length) + value,
  );
  return parts.join('');
}

function message(type: number, from: number, term: number, more: Fields = {}): Sent {
  return [from, { 1: type, 2: 3 - from, 3: from, 4: term, ...more }];
}

function withZeros([from, fields]: Sent): Sent {
  return [from, { 5: 0, 6: 0, 8: 0, 10: 0, 11: 0, ...fields }];
}

// The fields that version 3.7 of the library sets.
const ask = (from: number, term: number, index = 0) => message(5, from, term, { 5: index && 1, 6: index });
const grant = (from: number, term: number) => message(6, from, term);
const append = (from: number, term: number, index: number) =>
  message(3, from, term, { 5: index && 1, 6: index, 7: marshal({ 2: term, 3: index + 1, 4: 'x' }), 8: 0 });
const acknowledge = (from: number, term: number, index: number) => message(4, from, term, { 6: index });

const firstTerm = [ask(1, 1), grant(2, 1), append(1, 1, 0), acknowledge(2, 1, 1)];
const heartbeat = message(8, 1, 1, { 8: 1 });

describe.each<[string, Transport]>([
  ['an HTTP body', ([from, fields]) => post(from, '/step', marshal(fields), { success: true })],
  ['an envelope', ([from, fields]) => line(from, { type: 'raft', data: btoa(marshal(fields)) })],
])('protobuf in %s', (_, transport) => {
  const read = (messages: readonly Sent[]) => readTraffic(messages.map(transport));

  const correct = [
    ...firstTerm,
    heartbeat,
    message(9, 2, 1),
    append(1, 1, 2),
    message(4, 2, 1, { 5: 1, 6: 2, 10: 1, 11: 1 }),
    message(7, 1, 1, { 9: marshal({ 2: marshal({ 2: 1, 3: 1 }) }) }),
    acknowledge(2, 1, 1),
    message(17, 2, 2, { 5: 1, 6: 3 }),
    message(18, 1, 1, { 10: 1 }),
  ];

  test.each<[string, (sent: Sent) => Sent]>([
    ['no node', (sent) => sent],
    ['only the leader', (sent) => (sent[0] === 1 ? withZeros(sent) : sent)],
    ['only the follower', (sent) => (sent[0] === 2 ? withZeros(sent) : sent)],
  ])('is read as with zeros if %s writes them', (_, encode) => {
    const { sent, findings } = read(correct.map(encode));
    expect(findings).toMatchObject({ messages: 10, unread: 0, unreadKinds: [], breaches: [] });
    expect(sent).toEqual(read(correct.map(withZeros)).sent);
  });

  test('shows a vote for an older log, with and without zeros', () => {
    const broken = [...firstTerm, ask(1, 2), grant(2, 2)];
    for (const messages of [broken, broken.map(withZeros)])
      expect(read(messages).findings.breaches.map(({ rule }) => rule)).toContain('vote-for-older-log');
  });

  // In each of these stores, n2 refuses n1, so it may then lead the same term with n1's vote.
  test.each<[string, Fields, Fields]>([
    ['a flag that grants, where raftpb has one that refuses', { 10: 1 }, { 6: 1, 10: 1 }],
    ['a flag in the place of the snapshot', { 9: 1 }, { 6: 1, 9: 1 }],
    ['a flag in the place of the log term', { 5: 1 }, { 6: 1 }],
    ['a field that raftpb lacks', { 15: 1 }, { 6: 1 }],
  ])("is not taken for etcd/raft's if its replies have %s", (_, granted, accepted) => {
    const { findings } = read([
      ask(1, 1),
      message(6, 2, 1),
      ask(2, 1),
      message(6, 1, 1, granted),
      append(2, 1, 0),
      message(4, 1, 1, accepted),
    ]);
    expect(findings).toMatchObject({ messages: 0, breaches: [] });
  });

  test("is not taken for etcd/raft's if no node acknowledges entries", () => {
    const { findings } = read([ask(1, 2), grant(2, 2), ask(2, 1), grant(1, 1)]);
    expect(findings).toMatchObject({ messages: 0, unread: 4, breaches: [] });
  });

  // A forwarded call, with an operation, a key, a value and an ID.
  const forwarded = [5, 6, 3].map((operation): Sent => [2, { 1: operation, 2: 7, 3: 7, 4: 99 }]);

  test.each([
    ['with zeros', firstTerm.map(withZeros)],
    ['without zeros', firstTerm],
  ])("of another kind is not read beside etcd/raft's messages %s", (_, messages) => {
    expect(read([...messages, ...forwarded]).findings).toMatchObject({ messages: 4, breaches: [] });
  });

  test('of another kind does not change how JSON is read', () => {
    const { findings } = readTraffic([
      transport(ask(2, 9)),
      post(1, '/vote', { term: 1, lastLogIndex: 0, lastLogTerm: 0 }, { term: 1, voteGranted: true }),
      post(1, '/append', { term: 1, prevLogIndex: 0, entries: [{ term: 1 }] }, { term: 1, success: true }),
      transport(grant(2, 9)),
    ]);
    expect(findings).toMatchObject({ messages: 4, unreadKinds: [], breaches: [] });
  });
});

test('JSON inside a protobuf envelope is still found', () => {
  const json = JSON.stringify({ term: 1, lastLogIndex: 0, lastLogTerm: 0 });
  const { sent } = readTraffic([post(1, '/vote', marshal({ 1: 5, 2: 2, 3: 1, 4: json }))]);
  expect(sent[0]).toMatchObject({ type: 'vote', term: 1 });
});
