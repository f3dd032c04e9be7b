import { expect, it } from 'vitest';
import * as fc from './fast-check.fixture.ts';
import { quantiles } from './quantiles.ts';

it('agrees with sorting', async () => {
  const values = fc.array(fc.integer({ min: 0, max: 30 }), { minLength: 1, maxLength: 60 });
  await fc.assert(
    fc.property(values, (numbers) => {
      const sorted = [...numbers].sort((a, b) => a - b);
      const due = [0.1, 0.5, 0.95, 1].map((share) => sorted[Math.ceil(share * sorted.length) - 1]);
      expect(quantiles(numbers, [0.1, 0.5, 0.95, 1])).toEqual(due);
    }),
  );
});
