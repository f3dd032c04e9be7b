import { expect, it } from 'vitest';
import { StreamReader } from './stream-reader.ts';

const messages = [
  { term: 1, text: 'a "}" {' },
  { term: 2, text: 'x'.repeat(103) },
  { term: 3, text: 'y'.repeat(300) },
];
const texts = messages.map((message) => JSON.stringify(message));
const bytes = (...values: number[]) => String.fromCharCode(...values);
const masked = (text: string) => text.replaceAll(/./g, (character) => bytes(character.charCodeAt(0) ^ 7));
const frame = ({ length }: string) =>
  length < 126 ? bytes(0x81, 0x80 | length) : bytes(0x81, 0xfe, length >> 8, length & 255);

const streams = {
  lines: texts.map((text) => `${text}\n`),
  // The second length is the code of an opening brace.
  'length prefixes': texts.map((text) => bytes(0, 0, text.length >> 8, text.length & 255) + text),
  HTTP: texts.map((text) => `POST /raft HTTP/1.1\r\nContent-Length: ${text.length}\r\n\r\n${text}`),
  'chunked HTTP': texts.map(
    (text) =>
      `HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n4\r\n${text.slice(0, 4)}\r\n${(text.length - 4).toString(16)}\r\n${text.slice(4)}\r\n0\r\n\r\n`,
  ),
  WebSocket: [
    'GET / HTTP/1.1\r\nUpgrade: websocket\r\n\r\n',
    ...texts.map((text) => frame(text) + bytes(7, 7, 7, 7) + masked(text)),
  ],
};

it.each(Object.entries(streams))('reads %s in pieces of any size', (_, parts) => {
  const whole = parts.join('');
  for (const size of [1, 7, whole.length]) {
    const reader = new StreamReader();
    const pieces = [
      parts[0] as string,
      ...(whole.slice(parts[0]?.length).match(new RegExp(`.{1,${size}}`, 'gs')) ?? []),
    ];
    const found = pieces.flatMap((piece) => reader.push(piece));
    expect(found.map(({ json }) => json)).toEqual(messages);
    expect(found.at(-1)?.end).toBe(whole.trimEnd().length + (whole.startsWith('HTTP') ? 4 : 0));
  }
});

it('reports bytes that are no JSON', () => {
  expect(new StreamReader().push(bytes(1, 2, 3).repeat(100))).toEqual([{ end: 300 }]);
});
