// What real implementations do not send on demand. Their own traffic is in the slow test.

import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';
import protobuf from 'protobufjs';
import { describe, expect, test } from 'vitest';
import { isQuick } from '../../../checkers/sample-size.fixture.ts';
import { type Conversation, readConversation, testDecoderProperties } from '../conversation.fixture.ts';
import { maxMessageBytes, maxNesting, tooDeep, tooLarge } from '../payload.ts';
import { frameFlags, frameTypes, maxOpenStreams, preface } from './grpc/http2.ts';
import { grpc } from './grpc.ts';

const project = { directories: [fileURLToPath(new URL('./grpc/testdata', import.meta.url))] };
const { endHeaders, endStream, padded, priority } = frameFlags;
type Turn = Conversation[number];
type Headers = Record<string, string>;

function frame(type: number, flags: number, id: number, content: Buffer = Buffer.alloc(0)): Buffer {
  const header = Buffer.of(0, 0, 0, type, flags, 0, 0, 0, 0);
  header.writeUIntBE(content.length, 0, 3);
  header.writeUInt32BE(id, 5);
  return Buffer.concat([header, content]);
}

function headerBlock(headers: Headers = {}): Buffer {
  const all = { ':path': '/replication.Election/Upload', 'content-type': 'application/grpc', ...headers };
  const literal = (text: string): string => String.fromCharCode(text.length) + text;
  return Buffer.from(
    Object.entries(all)
      .map(([name, value]) => `\0${literal(name)}${literal(value)}`)
      .join(''),
  );
}

function message(content: Buffer | string, flag = 0, size = content.length): Buffer {
  const prefix = Buffer.alloc(5, flag);
  prefix.writeUInt32BE(size, 1);
  return Buffer.concat([prefix, Buffer.from(content)]);
}

const open = (id: number, headers?: Headers, flags = 0): Buffer =>
  frame(frameTypes.headers, endHeaders | flags, id, headerBlock(headers));
const data = (id: number, bytes: Buffer): Buffer => frame(frameTypes.data, 0, id, bytes);
const reset = (id: number): Buffer => frame(frameTypes.reset, 0, id, Buffer.alloc(4));
const caller = (...frames: Buffer[]): Turn => ['caller', Buffer.concat(frames)];
const callee = (...frames: Buffer[]): Turn => ['callee', Buffer.concat(frames)];
const greeting = [callee(frame(frameTypes.settings, 0, 0)), caller(Buffer.from(preface))];
const streamIds = (count: number): number[] => Array.from({ length: count }, (_, index) => 2 * index + 1);

const read = (...turns: Turn[]): unknown[] =>
  readConversation([...greeting, ...turns], project).map(
    ({ payload }) => payload.obstacle?.seen ?? payload.json,
  );

const entry = message(Buffer.of(8, 7));
const entryJson = { term: 7, command: null };
const echo = { ':path': '/replication.Election/Echo' };

function nested(levels: number): Buffer {
  if (levels === 1) return Buffer.alloc(0);
  return Buffer.from(
    protobuf.Writer.create()
      .uint32(10)
      .bytes(nested(levels - 1))
      .finish(),
  );
}

describe('interleaved calls with padding, a priority, a continuation and an unknown frame', () => {
  const turn = caller(
    frame(
      frameTypes.headers,
      padded | priority,
      1,
      Buffer.of(2, 0, 0, 0, 0, 9, ...headerBlock().subarray(0, 9), 0, 0),
    ),
    frame(frameTypes.continuation, endHeaders, 1, headerBlock().subarray(9)),
    data(1, entry.subarray(0, 3)),
    open(3),
    frame(0x42, 0, 0, entry),
    data(3, message('')),
    frame(frameTypes.data, padded, 1, Buffer.of(3, ...entry.subarray(3), ...entry, 0, 0, 0)),
  );
  testDecoderProperties(() => [...greeting, turn], project);

  test('are kept apart', () => {
    expect(read(turn)).toEqual([{ term: 0, command: null }, entryJson, entryJson]);
  });
});

test("JSON whose length looks like a server's settings is declined", () => {
  expect(grpc.recognizes(Buffer.from('\0\0\x06\x04{'), 'callee')).toBe(false);
});

test.each<[string, Headers, Buffer, string]>([
  ['an unknown method', { ':path': '/replication.Election/constructor' }, entry, 'no .proto file defines'],
  ['an unknown compression', { 'grpc-encoding': 'snappy' }, message('x', 1), 'other than gzip'],
  ['an unknown codec', { 'content-type': 'application/grpc+gob' }, entry, 'neither protobuf nor JSON'],
  ['an unknown flag', {}, message('', 2), 'damaged'],
  ['damaged gzip', { 'grpc-encoding': 'gzip' }, message('xyz', 1), 'damaged'],
  ['an unknown field', {}, message('\x18\x01'), 'do not fit the type Entry'],
  ['another wire type', {}, message('\x0a\x00'), 'do not fit the type Entry'],
  ['a truncated field', {}, message('\x12\x05\x08\x01'), 'do not fit the type Entry'],
  ['a large message', {}, message('', 0, maxMessageBytes + 1), tooLarge.seen],
  [
    'large output of gzip',
    { 'grpc-encoding': 'gzip' },
    message(gzipSync(Buffer.alloc(maxMessageBytes + 1)), 1),
    tooLarge.seen,
  ],
  ['a flood of defaults', echo, message('\x12\x00'.repeat(200_000)), tooLarge.seen],
  ['deep protobuf', echo, message(nested(maxNesting + 1)), tooDeep.seen],
  ['deep JSON', {}, message('['.repeat(maxNesting + 1) + ']'.repeat(maxNesting + 1)), tooDeep.seen],
])('%s affects only its own call', (_, headers, bytes, seen) => {
  expect(read(caller(open(1, headers), data(1, bytes), open(3), data(3, entry)))).toEqual([
    expect.stringContaining(seen),
    entryJson,
  ]);
});

test('a message at the nesting limit is read', () => {
  expect(read(caller(open(1, echo), data(1, message(nested(maxNesting)))))).toMatchObject([{ data: '' }]);
});

test('a map is sorted, and __proto__ is a key like any other', () => {
  const bytes = message('\x2a\x03\x0a\x01b\x2a\x0d\x0a\x09__proto__\x10\x01');
  expect(JSON.stringify(read(caller(open(1, echo), data(1, bytes))))).toContain(
    '"names":{"__proto__":1,"b":0}',
  );
});

test('fields that are sent twice are merged', () => {
  const bytes = message('\x08\x01\x12\x02\x08\x01\x08\x02\x12\x03\x12\x01k');
  expect(read(caller(open(1), data(1, bytes)))).toEqual([{ term: 2, command: { op: 'PUT', key: 'k' } }]);
});

test.each(['application/grpc', 'application/grpc+json'])('JSON as %s needs no .proto file', (type) => {
  const [headers, body] = [open(1, { 'content-type': type }), data(1, message('{"term":1}'))];
  const found = readConversation([...greeting, caller(headers, body), callee(headers, body, body)]);
  expect(found.map(({ payload }) => payload)).toEqual([
    { json: { term: 1 }, label: 'Upload', exchange: { number: 1, isResponse: false } },
    { json: { term: 1 }, label: 'Upload reply', exchange: { number: 1, isResponse: true } },
    { json: { term: 1 }, label: 'Upload stream' },
  ]);
});

test.each(['/grpc.health.v1.Health/Check', '/grpc.reflection.v1alpha.ServerReflection/ServerReflectionInfo'])(
  '%s is ignored',
  (path) => {
    expect(read(caller(open(1, { ':path': path }), data(1, entry)), callee(open(1), data(1, entry)))).toEqual(
      [],
    );
  },
);

test('JSON is found in HTTP/2 that is not gRPC', () => {
  const frames = [
    open(1, { 'content-type': 'application/json' }),
    data(1, Buffer.from('{"term"')),
    data(1, Buffer.from(':1}')),
  ];
  expect(read(caller(...frames), callee(...frames))).toEqual([{ term: 1 }, { term: 1 }]);
});

test('a response that crosses a reset is dropped', () => {
  expect(read(caller(open(1), data(1, entry), reset(1)), callee(open(1), data(1, message(''))))).toEqual([
    entryJson,
  ]);
});

test('a response without a request is unread', () => {
  expect(read(callee(open(1), data(1, entry)))).toEqual(['damaged gRPC']);
});

describe('the limits of a connection', () => {
  const lastCall = caller(open(99_999), data(99_999, entry));

  test.skipIf(isQuick)('calls count until they end or are reset', () => {
    const ids = streamIds(maxOpenStreams);
    const calls = caller(...ids.map((id) => open(id, {}, endStream)));
    expect(read(calls, lastCall)).toEqual(['more than 10000 unfinished gRPC calls on one connection']);
    for (const end of [callee(open(1, {}, endStream)), callee(reset(1)), caller(reset(1))])
      expect(read(calls, end, lastCall)).toEqual([entryJson]);
  });

  test.skipIf(isQuick)('unfinished messages count until they are reset', () => {
    const part = message(Buffer.alloc(14 << 20), 0, maxMessageBytes);
    const calls = streamIds(5).map((id) => caller(open(id), data(id, part)));
    expect(read(...calls)).toEqual(['more than 64 MiB of unfinished gRPC messages on one connection']);
    expect(read(...calls.toSpliced(1, 0, callee(reset(1))), lastCall)).toEqual([entryJson]);
  });

  test('empty continuations count as headers', () => {
    const endless = Buffer.alloc(9 * 120_000, frame(frameTypes.continuation, 0, 1));
    expect(read(caller(frame(frameTypes.headers, 0, 1), endless))).toEqual([
      'HTTP/2 headers of more than 1 MiB',
    ]);
  });
});
