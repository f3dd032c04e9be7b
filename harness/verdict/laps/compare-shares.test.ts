import { expect, it } from 'vitest';
import { compareShares } from './compare-shares.ts';

it.each([
  [5, 29, 40, 1_000, 1, 'open'],
  [100, 700, 3, 60, 1, 'open'],
  [100, 700, 21, 700, 1, 'worse'],
  [21, 700, 21, 700, 1, 'same'],
  [30_000, 100_000, 20_000, 100_000, 1, 'same'],
  [0, 0, 0, 0, 1, 'open'],
  // One of the 184,756 ways to choose 10 of 20 calls.
  [10, 10, 0, 10, 9, 'worse'],
  [10, 10, 0, 10, 10, 'open'],
])(
  '%d of %d against %d of %d, in %d comparisons, is %s',
  (errors, calls, usualErrors, usualCalls, comparisons, answer) => {
    expect(compareShares({ errors, calls }, { errors: usualErrors, calls: usualCalls }, comparisons)).toBe(
      answer,
    );
  },
);
