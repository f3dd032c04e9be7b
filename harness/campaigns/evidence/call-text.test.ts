import { expect, it } from 'vitest';
import type { Transfer } from '../inspection/journal.ts';
import { previewOf } from './call-text.ts';
import type { ClientOperation } from './client-operations.ts';

const write = { needles: [{ key: 'k3', value: '7' }] } as unknown as ClientOperation;

it.each([
  ['PUT /k3?7 HTTP/1.1\r\nhost: n1\r\n\r\n', 'PUT /k3?7'],
  ['\u0001a8Xz\u0090(0q\u0002', '10 bytes'],
  ['\u0001a8Xz\u0012"k3\u0012\u00017\u0090(0', 'k3·7 (15 bytes)'],
  ['Q\u0000\u0000x\u0001SELECT v FROM t\u0000', 'SELECT v FROM t (21 bytes)'],
])('previews %j as %s', (bytes, preview) => {
  expect(previewOf({ bytes, size: bytes.length } as Transfer, write)).toBe(preview);
});
