import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { recognize } from '../../../checkers/raft/reading/recognize.ts';
import { type Conversation, readConversation, testDecoderProperties } from '../conversation.fixture.ts';
import { maxMessageBytes, type Payload, tooDeep, tooLarge } from '../payload.ts';
import type { Side } from '../protocol.ts';
import { maxTypes } from './gob/value-reader.ts';
import { gob } from './gob.ts';

const recordings = JSON.parse(
  readFileSync(new URL('./gob/testdata/recorded.json', import.meta.url), 'utf8'),
) as Record<string, [Side, string][]>;

const recorded = (name: string): Conversation =>
  (recordings[name] ?? []).map(([side, hex]) => [side, Buffer.from(hex, 'hex')]);
const payloadsOf = (name: string): Payload[] =>
  readConversation(recorded(name)).map(({ payload }) => payload);
const valuesOf = (name: string): unknown[] => payloadsOf(name).map(({ json }) => json);

describe.each(['rpc', 'kinds', 'interface', 'string'])('the recording %s', (name) => {
  testDecoderProperties(() => recorded(name));
});

describe('net/rpc', () => {
  test('pairs replies that come out of order, and drops an error', () => {
    const request = (number: number) => ({ number, isResponse: false });
    const response = (number: number) => ({ number, isResponse: true });
    const Entries = [
      { Term: 2, Command: { Put: { Key: 'a', Value: { Point: { X: 1, Y: 0 } } } } },
      { Term: 2, Command: null },
    ];
    expect(payloadsOf('rpc')).toEqual([
      { label: 'RequestVote', exchange: request(0), json: { Term: 2, LastLogIndex: 0, LastLogTerm: 0 } },
      {
        label: 'AppendEntries',
        exchange: request(1),
        json: { Term: 1, PrevLogIndex: 0, PrevLogTerm: 0, LeaderCommit: 0, Entries: [] },
      },
      {
        label: 'AppendEntries',
        exchange: request(2),
        json: { Term: 2, PrevLogIndex: -1, PrevLogTerm: 0, LeaderCommit: 300, Entries },
      },
      { label: 'AppendEntries reply', exchange: response(2), json: { Term: 2, Success: true } },
      { label: 'RequestVote reply', exchange: response(0), json: { Term: 2, VoteGranted: false } },
    ]);
  });

  test("is read after DialHTTP's handshake", () => {
    const found = readConversation([
      ['caller', Buffer.from('CONNECT /_goRPC_ HTTP/1.0\n\n')],
      ['callee', Buffer.from('HTTP/1.0 200 Connected to Go RPC\n\n')],
      ...recorded('rpc'),
    ]);
    expect(found.map(({ payload }) => payload)).toEqual(payloadsOf('rpc'));
  });

  test("gives Raft's messages, although the service is named Election", () => {
    const messages = payloadsOf('rpc').flatMap(({ json = null, label }) => recognize(json, { label }));
    expect(messages.map(({ type }) => type)).toEqual([
      'vote',
      'append',
      'append',
      'append-reply',
      'vote-reply',
    ]);
  });
});

describe('plain gob', () => {
  test('reads every kind of value, and fills in zeros', () => {
    expect(payloadsOf('kinds').map(({ label }) => label)).toEqual(['Kinds', 'Kinds']);
    expect(valuesOf('kinds')).toEqual([
      {
        Bool: true,
        Ints: [0, -129, 2 ** 53 - 1, '-9223372036854775808'],
        Uint: '18446744073709551615',
        Floats: [0.1, 17, '-Infinity', 'NaN'],
        Complex: [1, 2],
        Text: 'é',
        Bytes: 'AP8=',
        Array: [0, 200],
        Names: { ['__proto__']: 1, b: 0 },
        Points: { '{"X":1,"Y":2}': true },
        Any: [null, 7, 'x', ['y']],
        Big: 'AgU=',
        Link: btoa('abc'),
        Next: { X: 0, Y: 0 },
      },
      {
        Bool: false,
        Ints: [],
        Uint: 0,
        Floats: [],
        Complex: [0, 0],
        Text: '',
        Bytes: '',
        Array: [0, 0],
        Names: {},
        Points: {},
        Any: [],
        Big: null,
        Link: null,
        Next: null,
      },
    ]);
  });

  test('names the struct in an interface', () => {
    const vote = { VoteArgs: { Term: 3, LastLogIndex: 0, LastLogTerm: 0 } };
    expect(valuesOf('interface')).toEqual([vote, vote]);
  });

  test.each(Object.entries({ zero: 0, number: 300, string: 'n1', slice: [1] }))(
    'may begin with a %s',
    (name, first) => {
      expect(valuesOf(name)).toEqual([first, { X: 1, Y: 2 }]);
    },
  );

  test('takes no envelope for an embedded struct or a header', () => {
    expect(valuesOf('envelopes')).toEqual([
      { PreVote: { Term: 1 } },
      { Entry: { Term: 1, Command: 2 } },
      { Header: { Term: 1 }, Term: 2 },
      { Header: { Term: 1 }, Point: null },
      { ServiceMethod: 'A.B', Seq: 1, Body: 2 },
    ]);
  });

  test('gives the same entry for each new encoder, map order and time zone', () => {
    expect(valuesOf('encodedAgain').map((json) => JSON.stringify(json))).toEqual(
      Array(6).fill('[{"Term":1,"Command":{"1":null,"at":{},"b":1,"c":2}}]'),
    );
  });
});

function uint32(number: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32BE(number);
  return bytes;
}

const varint = (number: number): number[] =>
  number < 128 ? [number] : [(number & 127) | 128, ...varint(number >> 7)];

test.each<[string, (size: number) => Buffer]>([
  ['no', () => Buffer.alloc(0)],
  ['an 8-bit', (size) => uint32(size).subarray(3)],
  ['a big-endian 16-bit', (size) => uint32(size).subarray(2)],
  ['a little-endian 16-bit', (size) => uint32(size).subarray(2).reverse()],
  ['a big-endian 32-bit', uint32],
  ['a little-endian 32-bit', (size) => uint32(size).reverse()],
  ['a varint', (size) => Buffer.from(varint(size))],
  ['a decimal', (size) => Buffer.from(`${size}\n`)],
])('JSON with %s length is declined', (_, prefix) => {
  const sizes = Array.from({ length: 4_500 }, (_, index) => index + 2);
  const undeclined = sizes.filter((size) => {
    const json = size < 8 ? '{}'.padEnd(size) : `{"a":"${'x'.repeat(size - 8)}"}`;
    return gob.recognizes(Buffer.concat([prefix(size), Buffer.from(json)]), 'caller') !== false;
  });
  expect(undeclined).toEqual([]);
});

describe('limits', () => {
  type Part = number | Buffer;
  const encode = (...parts: Part[]): Buffer =>
    Buffer.concat(
      parts.flatMap((part) => (typeof part === 'number' ? [Buffer.of(0xfc), uint32(part)] : [part])),
    );
  const block = (...parts: Part[]): Buffer => encode(encode(...parts).length, ...parts);
  const defineSlice = (id: number, element: number): Buffer =>
    block(2 * id - 1, 2, 1, 2, 2 * id, 0, 1, 2 * element, 0, 0);
  /** It has one integer field. */
  const defineStruct = (id: number, field: string): Buffer =>
    block(2 * id - 1, 3, 1, 2, 2 * id, 0, 1, 1, 1, block(Buffer.from(field)), 1, 4, 0, 0, 0);
  const read = (...parts: Part[]): unknown[] =>
    readConversation([['caller', encode(...parts)]]).map(
      ({ payload }) => payload.obstacle?.seen ?? payload.json,
    );

  test('nesting', () => {
    expect(payloadsOf('deep').map(({ obstacle }) => obstacle)).toEqual([undefined, tooDeep]);
  });

  test('the size of a block', () => {
    expect(read(defineSlice(64, 2), maxMessageBytes + 1)).toEqual([tooLarge.seen]);
  });

  test('zeros that multiply the size', () => {
    const types = [defineStruct(64, 'x'.repeat(10_000)), defineSlice(65, 64)];
    expect(read(...types, block(130, 0, 2_000, Buffer.alloc(2_000)))).toEqual([tooLarge.seen]);
  });

  test('the number and size of types', () => {
    const types = Array.from({ length: maxTypes }, (_, index) => defineSlice(64 + index, 2));
    expect(read(...types, block(128, 0, 0), defineSlice(5_000, 2))).toEqual([
      [],
      'gob with more than 1000 types',
    ]);
    expect(read(defineStruct(64, 'x'.repeat(40_000)))).toEqual([
      'a gob type whose definition takes more than 32 KiB',
    ]);
  });

  test('a field may be named __proto__', () => {
    expect(JSON.stringify(read(defineStruct(64, '__proto__'), block(128, 1, 2, 0)))).toBe(
      '[{"__proto__":1}]',
    );
  });

  test.each([
    ['a count without items', block(130, 0, 2 ** 31)],
    ['an undefined type', block(132, 0)],
    ['an undefined field', block(128, 2)],
    ['a byte after the value', block(128, 0, 0)],
    ['a redefined built-in type', defineSlice(2, 2)],
  ])('%s is damage', (_, bytes) => {
    expect(read(defineStruct(64, 'A'), defineSlice(65, 64), bytes)).toEqual(['damaged gob']);
  });
});
