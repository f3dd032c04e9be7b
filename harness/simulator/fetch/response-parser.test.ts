import { describe, expect, it } from 'vitest';
import { ResponseParser } from './response-parser.ts';

function parse(...pieces: string[]) {
  const seen = { status: 0, body: '', isReusable: undefined };
  const parser = new ResponseParser({
    head: ({ status }) => Object.assign(seen, { status }),
    data: (bytes) => Object.assign(seen, { body: seen.body + bytes.toString() }),
    end: (isReusable) => Object.assign(seen, { isReusable }),
  });
  for (const piece of pieces) parser.push(Buffer.from(piece));
  return seen;
}

describe('ResponseParser', () => {
  it.each([
    ['HTTP/1.1 200 OK\r\nContent-Length: 4\r\n\r\na\r\nb', true],
    ['HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 200\r\ncontent-length:4\r\n\r\na\r\nb', true],
    ['HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n3\r\na\r\n\r\n1\r\nb\r\n0\r\nT: 1\r\n\r\n', true],
    ['HTTP/1.1 200 OK\r\nConnection: Close\r\nContent-Length: 4\r\n\r\na\r\nb', false],
    ['HTTP/1.0 200 OK\r\nContent-Length: 4\r\n\r\na\r\nb', false],
  ])('reads %j wherever it is divided, and ends at its last byte', (text, isReusable) => {
    for (let at = 0; at < text.length; at++) {
      expect(parse(text.slice(0, at)).isReusable).toBeUndefined();
      expect(parse(text.slice(0, at), text.slice(at))).toEqual({ status: 200, body: 'a\r\nb', isReusable });
    }
  });

  it('gives up a connection with bytes after the response', () => {
    expect(parse('HTTP/1.1 204 None\r\n\r\nx').isReusable).toBe(false);
  });

  it.each([
    '-ERR unknown command\r\n\r\n',
    'HTTP/1.1 200 OK\r\nContent-Length: -1\r\n\r\n',
    'HTTP/1.1 200 OK\r\nno colon\r\n\r\n',
    'HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n1\r\nab\r\n',
  ])('refuses %j', (text) => {
    expect(() => parse(text)).toThrow('the response is not HTTP/1.1');
  });
});
