import { expect, it } from 'vitest';
import { AssertionError } from '../raft/assert.ts';
import { fatalLine } from './host-process.ts';
import { Damage, storageError } from './storage/storage-error.ts';

it.each([
  new TypeError('a slip'),
  new AssertionError('broken: a claim'),
  storageError('log', new TypeError('a slip')),
  storageError('log', new Damage(8, 'malformed', { cause: new RangeError('a slip') })),
])('a bug has the stack of its origin: %s', (error) => {
  expect(fatalLine(error)).toMatch(/^fatal: .*\n +at .*fatal-line\.test\.ts/);
});

it.each([new Damage(8, 'a wrong checksum'), new Error('the log is missing')])(
  'a failed disk has one line: %s',
  (cause) => {
    expect(fatalLine(storageError('log', cause))).toBe(`fatal: log: ${cause.message}`);
  },
);
