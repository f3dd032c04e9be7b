import { expect, it } from 'vitest';
import { hasClearlyRisen } from './compare-shares.ts';

it.each([
  [5, 29, 40, 1_000, 1e-5, false],
  [100, 700, 3, 60, 1e-5, false],
  [100, 700, 21, 700, 1e-5, true],
  [21, 700, 21, 700, 1e-5, false],
  [30_000, 100_000, 20_000, 100_000, 1e-5, false],
  [0, 0, 0, 0, 1e-5, false],
  // One of the 184,756 ways to choose 10 of 20 calls.
  [10, 10, 0, 10, 1 / 184_755, true],
  [10, 10, 0, 10, 1 / 184_757, false],
])(
  '%d of %d against %d of %d, at a chance of %d: %s',
  (errors, calls, errorsBefore, callsBefore, chance, expected) => {
    const before = { errors: errorsBefore, calls: callsBefore };
    expect(hasClearlyRisen({ errors, calls }, before, chance)).toBe(expected);
  },
);
