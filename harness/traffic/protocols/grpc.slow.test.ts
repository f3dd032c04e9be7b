import { once } from 'node:events';
import http2 from 'node:http2';
import type { AddressInfo } from 'node:net';
import { gzipSync } from 'node:zlib';
import { beforeAll, describe, expect, test } from 'vitest';
import { recognize } from '../../../checkers/raft/reading/recognize.ts';
import { type Conversation, readConversation, testDecoderProperties } from '../conversation.fixture.ts';
import type { Payload } from '../payload.ts';
import { project, record, recordCalls, type ScriptedCall } from './grpc/loopback.fixture.ts';

const payloadsOf = (conversation: Conversation): Payload[] =>
  readConversation(conversation, project).map(({ payload }) => payload);

const entry = { term: 2, command: { op: 'PUT', key: 'é' } };
const append = { term: 2, prev_log_index: -1, entries: [entry], leaderCommit: 300 };
const heartbeat = { term: 2, prev_log_index: 0, entries: [], leaderCommit: 0 };
const accepted = { term: 2, success: true };

describe.each(['identity', 'gzip', 'deflate'] as const)('grpc-js with the encoding %s', (compression) => {
  const calls: ScriptedCall[] = [
    ['AppendEntries', [append], [{ term: 3 }]],
    ['Fail', [{}], []],
    ['Pipeline', [append, { term: 2 }], [accepted, accepted]],
    ['Follow', [{}], [append]],
    ['Upload', [entry, {}], [{}]],
  ];
  let conversation: Conversation;
  beforeAll(async () => {
    conversation = await recordCalls(calls, compression);
  });

  testDecoderProperties(() => conversation, project);

  test('reads all kinds of call, and pairs the unary ones', () => {
    expect(payloadsOf(conversation)).toEqual([
      { label: 'AppendEntries', json: append, exchange: { number: 1, isResponse: false } },
      {
        label: 'AppendEntries reply',
        json: { term: 3, success: false },
        exchange: { number: 1, isResponse: true },
      },
      { label: 'Fail', json: {}, exchange: { number: 3, isResponse: false } },
      { label: 'Pipeline', json: append },
      { label: 'Pipeline', json: heartbeat },
      { label: 'Pipeline AppendResponse', json: accepted },
      { label: 'Pipeline AppendResponse', json: accepted },
      { label: 'Follow', json: {} },
      { label: 'Follow AppendRequest', json: append },
      { label: 'Upload', json: entry },
      { label: 'Upload', json: { term: 0, command: null } },
      { label: 'Upload reply', json: {} },
    ]);
  });

  test("gives Raft's messages, although the service is named Election", () => {
    const messages = payloadsOf(conversation).flatMap(({ json = null, label }) => recognize(json, { label }));
    expect(messages.map(({ type }) => type).filter((type) => type !== 'other')).toEqual([
      'append',
      'append-reply',
      'append',
      'append',
      'append-reply',
      'append-reply',
      'append',
    ]);
  });
});

test('reads every kind of field, and fills in defaults', async () => {
  const defaults = { next: null, children: [], int64s: [], ops: [], names: {}, entries: {}, data: '' };
  const kinds = {
    int64s: [0, -1, 2 ** 32 - 1, 2 ** 53 - 1, '-9223372036854775808'],
    ops: ['PUT', 'GET', 7],
    names: { b: -1, a: 0 },
    entries: { 5: entry },
    data: Buffer.alloc(100_000, 0xfe).toString('base64'),
    flag: false,
    u32: 2 ** 32 - 1,
    s32: -2,
    s64: -3,
    f32: 4,
    f64: '18446744073709551615',
    sf32: -5,
    sf64: -6,
    single: 0.5,
    wide: 'Infinity',
  };
  const payloads = payloadsOf(await recordCalls([['Echo', [kinds], [{ next: { text: '' } }]]]));
  expect(payloads.map(({ json }) => json)).toEqual([
    { ...defaults, ...kinds },
    { ...defaults, next: { ...defaults, text: '' } },
  ]);
});

test('an empty command has the hash of an absent one', async () => {
  const entries = [{ term: 1 }, { term: 1, command: {} }];
  const [{ json = null, label } = {}] = payloadsOf(
    await recordCalls([['AppendEntries', [{ ...append, entries }], []]]),
  );
  expect(recognize(json, { label })).toMatchObject([{ entries: [{ hash: '0' }, { hash: '0' }] }]);
});

test.each([0, 200, 65_536])(
  'reads padded frames and long headers with a table of %i bytes',
  async (headerTableSize) => {
    const options = {
      paddingStrategy: http2.constants.PADDING_STRATEGY_MAX,
      maxDeflateDynamicTableSize: headerTableSize,
      settings: { headerTableSize },
    };
    const headers = { 'content-type': 'application/grpc', 'grpc-encoding': 'gzip', empty: '' };
    const zipped = gzipSync(Buffer.of(8, 2));
    const body = Buffer.of(1, 0, 0, 0, zipped.length, ...zipped);
    const server = http2.createServer(options, (request, response) => {
      request.resume().on('end', () => response.writeHead(200, headers).end(body));
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const conversation = await record((server.address() as AddressInfo).port, async (address) => {
      const session = http2.connect(`http://${address}`, options);
      // Every printable character ends a value at every bit offset of the Huffman code.
      for (let code = 33; code < 127; code++) {
        const note = Array.from(
          { length: 8 },
          (_, index) => 'a'.repeat(20 + index) + String.fromCharCode(code),
        );
        const long = 'x'.repeat(code === 40 ? 30_000 : 1);
        const call = session.request({
          ':method': 'POST',
          ':path': '/replication.Election/AppendEntries',
          note,
          long,
          ...headers,
        });
        await once(call.end(body).resume(), 'close');
      }
      session.destroy();
    }).finally(() => server.close());
    expect(payloadsOf(conversation).map(({ json }) => json)).toEqual(
      Array.from({ length: 94 }, () => [heartbeat, { term: 2, success: false }]).flat(),
    );
  },
);
