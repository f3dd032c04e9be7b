import { expect, it } from 'vitest';
import type { Transfer } from '../inspection/journal.ts';
import { previewOf } from './call-text.ts';
import type { ClientOperation } from './client-operations.ts';

const write = { needles: [{ key: 'k3', value: '7' }] } as unknown as ClientOperation;

it.each([
  ['PUT /k3?7 HTTP/1.1\r\nhost: n1\r\n\r\n', 'PUT /k3?7'],
  ['HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n1\r\n3\r\n0\r\n\r\n', '200 OK 3'],
  ['HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nnu\r\nff\r\nll', '200 OK null'],
  ['4\r\nnull\r\n0\r\n\r\n', 'null'],
  ['HTTP/1.1 200 OK\r\nContent-Length: 4\r\n\r\n12\r\n', '200 OK 12'],
  ['12\r\n13\r\n', '12 13'],
  ['\u0001a8Xz\u0090(0q\u0002', '10 bytes'],
  ['\u0001a8Xz\u0012"k3\u0012\u00017\u0090(0', 'k3·7 (15 bytes)'],
  ['Q\u0000\u0000x\u0001SELECT v FROM t\u0000', 'SELECT v FROM t (21 bytes)'],
])('previews %j as %s', (bytes, preview) => {
  expect(previewOf({ bytes, size: bytes.length } as Transfer, write)).toBe(preview);
});
