import { describe, expect, test } from 'vitest';
import { testDecoderProperties } from '../conversation.fixture.ts';
import { callee, caller, commandsOf, messagesOf, recorded } from './recorded.fixture.ts';

// A second member joins through a snapshot, three values are written, and it wins term 3. Its status then has index 18.
const etcd = (name: string) => recorded('etcd-3.4.23', name);

describe.each(['appends', 'replies'])('the stream of %s', (name) => testDecoderProperties(() => etcd(name)));

test('an append that continues the last one gets its position', () => {
  const appends = messagesOf(etcd('appends'));
  expect(appends.slice(0, 7)).toMatchObject(
    [11, 12, 12, 12, 13, 13, 14].map((prevLogIndex) => ({ term: 2, prevLogIndex, prevLogTerm: 2 })),
  );
  expect(commandsOf(appends).join()).toMatch(/first.*second.*third/s);
});

test('reads pre-votes, votes and acknowledgments', () => {
  const request = { term: 3, lastLogIndex: 15, lastLogTerm: 2 };
  expect(messagesOf(etcd('votes'))).toMatchObject([
    { ...request, preVote: true },
    { ...request, preVote: false },
  ]);
  const replies = messagesOf(etcd('replies'));
  expect(replies.slice(0, 2)).toMatchObject([true, false].map((preVote) => ({ voteGranted: true, preVote })));
  expect(replies.at(-1)).toEqual({ term: 3, success: true, matchIndex: 18 });
});

test('reads how a member joins', () => {
  expect(messagesOf(etcd('configuration'))[0]).toMatchObject({
    entries: [{ type: 'configuration' }, { type: 'command' }],
  });
  expect(messagesOf(etcd('refusal'))[0]).toEqual({ term: 2, success: false, prevLogIndex: 9 });
  expect(messagesOf(etcd('posts'))).toEqual([{ term: 2, lastIncludedIndex: 10, lastIncludedTerm: 2 }]);
});

test('an append with endless entries is unread', () => {
  const entry = `\0\0\0\0\0\x10\0\0${'x'.repeat(1 << 20)}`;
  const endless = callee(`fffffff\r\n\x01\0\0\xff\0\0\0\0\0${entry.repeat(17)}`);
  expect(messagesOf([...etcd('appends'), endless]).at(-1)).toBe('a message of more than 16 MiB');
});

test('another store may post JSON to the same path', () => {
  expect(messagesOf([caller('POST /raft HTTP/1.1\r\nContent-Length: 10\r\n\r\n{"term":1}')])).toEqual([
    { term: 1 },
  ]);
});
