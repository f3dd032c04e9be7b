import { describe, expect, test } from 'vitest';
import { encodeFrame } from '../../../cluster/built-in/server/peers/frames.ts';
import { readConversation, testDecoderProperties } from '../conversation.fixture.ts';
import { callee, caller, messagesOf } from './recorded.fixture.ts';

const messages = [
  { term: 1, text: 'a "}" {' },
  // Its length is the code of an opening brace.
  { term: 2, text: 'x'.repeat(103) },
  { term: 3, text: 'y'.repeat(300) },
];
const texts = messages.map((message) => JSON.stringify(message));
const length = (text: string) => String.fromCharCode(0, 0, text.length >> 8, text.length & 255);

describe.each(
  Object.entries({
    lines: texts.map((text) => caller(`${text}\n`)),
    'lines from the callee': texts.map((text) => callee(`${text}\n`)),
    'a word before each': texts.map((text) => caller(`VOTE ${text}`)),
    'length prefixes': texts.map((text) => caller(length(text) + text)),
    "the register's frames": messages.map((message) => ['caller', encodeFrame(message)] as const),
  }),
)('%s', (_, conversation) => {
  testDecoderProperties(() => conversation);
  test('reads them', () => expect(messagesOf(conversation)).toEqual(messages));
});

test('no other protocol keeps a short first message waiting, whatever its prefix', () => {
  for (let byte = 0; byte < 256; byte++)
    for (const prefix of [[byte], [0, byte], [3, byte, 0], [byte, 0, 0, 0], [0, 0, 0, byte]])
      expect(messagesOf([caller(`${String.fromCharCode(...prefix)}{"t":1}`)]), prefix.join()).toEqual([
        { t: 1 },
      ]);
});

test('reports bytes that are not JSON', () => {
  expect(readConversation([caller('\x01\x02\x03'.repeat(100))])).toMatchObject([
    { payload: { obstacle: { seen: 'messages in an unknown format' } }, end: 300 },
  ]);
});

test('continues after an object that is nested too deeply', () => {
  expect(messagesOf([caller(`{"a":${'['.repeat(64)}${']'.repeat(64)}}{"b":1}`)])).toEqual([
    'a message that is nested more than 64 levels deep',
    { b: 1 },
  ]);
});
