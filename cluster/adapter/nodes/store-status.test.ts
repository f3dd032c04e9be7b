import { expect, it } from 'vitest';
import { UsageError } from '../../../harness/core/errors.ts';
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

it('ignores further fields, even if they resemble one that is there or abbreviate one that is not', () => {
  const further = { terms: [1, 2], commit: '9f3a', app: 'kv', maxIndex: 9, node: 'other', peers: {} };
  expect(parseStatus({ term: 2, ...further })).toEqual({ term: 2 });
});

it('takes a reply with none of its fields for a failed sample, and not for a bug in the adapter', () => {
  expect(() => parseStatus({ error: 'starting' })).toThrow('which has none of term');
  expect(() => parseStatus({ error: 'starting' })).not.toThrow(UsageError);
});

it.each([
  [{ term: 1, applied_index: 1 }, "did you mean 'appliedIndex'?"],
  [{ Role: 'leader' }, "did you mean 'role'?"],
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
