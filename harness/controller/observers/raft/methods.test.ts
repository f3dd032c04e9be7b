import { expect, test } from 'vitest';
import { type Connection, line, post, readTraffic } from './traffic.fixture.ts';

const vote = post(
  1,
  '/a',
  { term: 1, candidateId: 'n1', lastLogIndex: 0, lastLogTerm: 0 },
  { term: 1, voteGranted: true },
);
const append = (index: number, success: boolean): Connection =>
  post(
    1,
    '/b',
    {
      term: 1,
      prevLogIndex: index,
      prevLogTerm: Math.sign(index),
      entries: [{ term: 1 }],
      leaderCommit: index,
    },
    { term: 1, success },
  );
const forward = post(2, '/command', { key: 'k1', value: 1 }, { success: true });

test.each<[string, Connection[], number]>([
  ['a forwarded call', [forward], 0],
  ['a call without a body', [[2, 'GET /kv/k1 HTTP/1.1\r\n\r\n', 'HTTP/1.1 200 OK\r\n\r\n{"value":1}']], 0],
  ['a type of its own', [line(2, { body: { type: 'write', key: 1, value: 1 } })], 0],
  ['a method that has a term later', [forward, post(2, '/command', { key: 'k1' }, { myTerm: 1 })], 4],
  ['a method that also carries Raft', [post(2, '/b', { key: 'k1' })], 1],
  ['an acknowledgment without a term', [line(2, { type: 'stored', index: 1 })], 1],
  ['bytes that may hold a term', [post(1, '/sync', { blob: 'A'.repeat(80) })], 1],
  ['a message without a method', [line(2, { key: 1 })], 1],
])('counts the unread messages of %s', (_, calls, unread) => {
  expect(readTraffic([...calls, vote, append(0, true)]).findings.unread).toBe(unread);
});

test('any method may carry the votes while none is understood', () => {
  expect(readTraffic([forward, append(0, true)]).findings.unread).toBe(2);
});

test('a forwarded call does not pass for an acknowledgment', () => {
  const [, unanswered] = append(1, true);
  const { findings } = readTraffic([vote, append(0, true), [1, unanswered], forward, append(2, false)]);
  expect(findings.breaches).toMatchObject([{ rule: 'commit-without-majority' }]);
});
