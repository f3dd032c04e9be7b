import { expect, it } from 'vitest';
import { isRead } from './reads.ts';

it('a call is a read if its workload says so, or if it is a read-only transaction', () => {
  expect(['get', 'put', 'best'].map((f) => isRead({ f }))).toEqual([true, false, false]);
  expect(['get', 'best'].map((f) => isRead({ f }, ['best']))).toEqual([false, true]);
  expect(
    ['r', 'w'].map((f) =>
      isRead({
        f: 'txn',
        value: [
          ['r', 1, null],
          [f, 2, null],
        ],
      }),
    ),
  ).toEqual([true, false]);
});
