import { encode } from '@msgpack/msgpack';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { readConversation, testDecoderProperties } from '../conversation.fixture.ts';
import { callee, caller, commandsOf, messagesOf, recorded } from './recorded.fixture.ts';

// Three values are written, a third server gets a snapshot at index 5, and the leadership is transferred to it.
const server = (name: string) => recorded('hashicorp-raft', name);
const packed = (value: unknown) => Buffer.from(encode(value)).toString('latin1');

describe.each(['writes', 'snapshot'])('%s', (name) => testDecoderProperties(() => server(name)));
describe('behind the byte of a shared port', () =>
  testDecoderProperties(() => [caller('\x01'), ...server('election')]));

test('reads an election, and pairs each reply with its request', () => {
  const [request, reply, append] = readConversation(server('election')).map(({ payload }) => payload);
  expect(request).toMatchObject({
    json: { term: 3, lastLogIndex: 5, lastLogTerm: 2 },
    exchange: { number: 0 },
  });
  expect(reply).toMatchObject({
    json: { term: 3, voteGranted: true },
    exchange: { number: 0, isResponse: true },
  });
  expect(append).toMatchObject({
    json: { prevLogIndex: 5, prevLogTerm: 2, leaderCommit: 5 },
    exchange: { number: 1 },
  });
});

test('reads the commands', () => {
  expect(commandsOf(messagesOf(server('writes'))).join()).toMatch(/first.*second.*third/);
});

test('skips the data of a snapshot, and a transfer of the leadership', () => {
  expect(messagesOf([...server('snapshot'), ...server('election')])).toEqual([
    { term: 2, lastIncludedIndex: 5, lastIncludedTerm: 2 },
    { term: 2, success: true },
    ...messagesOf(server('election')),
  ]);
  for (const message of messagesOf(server('transfer')))
    expect(message).toHaveProperty('term', expect.any(Number));
});

test('a reply with an error grants nothing', () => {
  const request = caller(`\x04${packed({ Addr: 'a', Term: 4, LastLogIndex: 1, LastLogTerm: 1 })}`);
  expect(messagesOf([request, callee(packed('failed') + packed({ Term: 4, Granted: true }))])).toEqual([
    { term: 4, lastLogIndex: 1, lastLogTerm: 1, preVote: true, votersOnly: true },
  ]);
});

test('a member of any type may be added to a request', async () => {
  const key = fc.stringMatching(/^[a-z]{1,40}$/);
  const values = [
    fc.string({ size: 'large' }),
    fc.double(),
    fc.maxSafeInteger(),
    fc.integer(),
    fc.uint8Array(),
    fc.date({ noInvalidDate: true }),
    fc.boolean(),
  ];
  await fc.assert(
    fc.property(fc.anything({ key, values, maxKeys: 20, maxDepth: 2 }), (Added) => {
      const request = caller(`\x01${packed({ Addr: 'a', Added, Term: 4 })}`);
      expect(messagesOf([request, request])).toMatchObject([{ term: 4 }, { term: 4 }]);
    }),
    { seed: 1 },
  );
});

test.each([
  ['\x91'.repeat(100), 'a message that is nested more than 64 levels deep'],
  ['\xdb\x01\0\0\x01', 'a message of more than 16 MiB'],
])('gives up at a limit (%#)', (value, obstacle) => {
  expect(messagesOf([caller(`\0\x81\xa7Entries${value}`)])).toEqual([obstacle]);
});
