import { expect, test } from 'vitest';
import { ClientBugs } from './client-bugs.ts';

test('bugs are counted by line, most frequent first, and other errors are ignored', () => {
  const bugs = new ClientBugs();
  const add = (message: string, code = 'client-mistake') => bugs.add({ code, message });
  expect(add('write: no answer', 'timeout')).toBeUndefined();
  expect(add('read: a is undefined (s.mjs:3)')).toBe('bug in client code: read: a is undefined (s.mjs:3)');
  expect(add('cas returned 7 (s.mjs:9)')).toContain('cas returned 7');
  expect(add('cas returned 8 (s.mjs:9)')).toBeUndefined();
  expect(bugs.notes()).toEqual([
    'bug in client code: cas returned 7 (s.mjs:9) (2 calls without a result)',
    'bug in client code: read: a is undefined (s.mjs:3) (1 call without a result)',
  ]);
});
