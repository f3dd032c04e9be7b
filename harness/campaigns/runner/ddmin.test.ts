import { expect, test } from 'vitest';
import * as fc from '../../../checkers/fast-check.fixture.ts';
import { ddmin } from './ddmin.ts';

const upTo = (n: number) => Array.from({ length: n }, (_, i) => i);

test('keeps exactly the needed items, in order, at any position', async () => {
  await fc.assert(
    fc.property(
      fc.integer({ min: 1, max: 60 }),
      fc.uniqueArray(fc.nat(59), { maxLength: 6 }),
      async (n, wanted) => {
        const needed = wanted.filter((item) => item < n).sort((a, b) => a - b);
        const fails = async (rest: readonly number[]) => needed.every((item) => rest.includes(item));
        expect(await ddmin(upTo(n), fails)).toEqual(needed);
      },
    ),
    { numRuns: 200 },
  );
});

test('the result is 1-minimal even for a non-monotonic condition', async () => {
  const fails = async (rest: readonly number[]) => rest.length % 3 === 1 && rest.includes(7);
  const left = await ddmin(upTo(40), fails);
  expect(await fails(left)).toBe(true);
  for (const item of left) expect(await fails(left.filter((other) => other !== item))).toBe(false);
});

test('finds one item of a thousand in fewer than 60 tests', async () => {
  let questions = 0;
  const left = await ddmin(upTo(1000), async (rest) => {
    questions++;
    return rest.includes(617);
  });
  expect(left).toEqual([617]);
  expect(questions).toBeLessThan(60);
});

test('an empty list, and a list without needed items, give an empty list', async () => {
  expect(await ddmin([], async () => true)).toEqual([]);
  expect(await ddmin([1, 2, 3], async () => true)).toEqual([]);
});
