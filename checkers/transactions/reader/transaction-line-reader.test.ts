import { Buffer } from 'node:buffer';
import { expect, it } from 'vitest';
import { TransactionLineReader } from './transaction-line-reader.ts';

it('gives up on a text without line breaks, instead of buffering all of it', () => {
  const reader = new TransactionLineReader();
  const megabyte = Buffer.alloc(2 ** 20, ' ');
  expect(Array.from({ length: 20 }, () => reader.push(megabyte))).toContain(false);
});
