import { expect, it } from 'vitest';
import { parseStatus } from './store-status.ts';

it('takes numbers as strings, and a hash at the applied index', () => {
  expect(parseStatus({ term: '3', role: undefined, appliedIndex: 7n, hash: 12 })).toEqual({
    term: 3,
    appliedIndex: 7,
    hash: '12',
    hashAt: '7',
  });
});

it('takes a match index for each follower', () => {
  expect(parseStatus({ matchIndex: { n2: '7', n3: 5 } })).toEqual({ matchIndex: { n2: 7, n3: 5 } });
});

it.each([
  [{ matchIndex: 7 }, 'expected an index for each follower'],
  [{ matchIndex: { n2: {} } }, 'expected an index for each follower'],
  [undefined, 'status must return an object'],
  [{ commitindex: 1 }, "unknown field 'commitindex'"],
  [{ term: 'new' }, 'as term; expected a number'],
  [{ role: 2 }, 'as role; expected a string'],
  [{ hash: 'a' }, 'a hash without appliedIndex or hashAt'],
])('refuses the status %j', (result, message) => {
  expect(() => parseStatus(result)).toThrow(message);
});
