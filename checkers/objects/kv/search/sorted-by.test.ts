import { expect, it } from 'vitest';
import { sortedBy } from './sorted-by.ts';

it.each([
  ['no items', []],
  ['sorted numbers', [-1, 0, 0, 5]],
  ['close integers', [3, -1, 3, 0, -1, 2]],
  ['distant integers', [2 ** 52, 1, 2 ** 52, 0]],
  ['fractions and infinity', [Infinity, 0.5, Infinity, 0.25]],
])('is a stable sort of %s', (_, numbers) => {
  const items = numbers.map((number, index) => ({ number, index }));
  expect(sortedBy(items, ({ number }) => number)).toEqual(items.toSorted((a, b) => a.number - b.number));
});
