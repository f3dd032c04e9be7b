import { expect, it } from 'vitest';
import { passChance, passChanceText, triesFor } from './tries.ts';

/** The chance of passing, averaged numerically over all rates, each weighted by how likely it makes the measurement. */
function integrated(failures: number, runs: number, tries: number): number {
  const rates = Array.from({ length: 20_000 }, (_, i) => (i + 0.5) / 20_000);
  const total = (passes: number) => rates.reduce((sum, p) => sum + p ** failures * (1 - p) ** passes, 0);
  return total(runs - failures + tries) / total(runs - failures);
}

it.each([
  [2, 14],
  [1, 100],
  [5, 10],
  [10, 10],
])('a bug that failed %i of %i runs passes its tries less than once in a hundred', (failures, runs) => {
  const tries = triesFor({ failures, runs });
  expect(passChance({ failures, runs }, tries)).toBeCloseTo(integrated(failures, runs, tries), 5);
  expect(integrated(failures, runs, tries)).toBeLessThan(0.01);
  expect((1 - failures / runs) ** tries).toBeLessThan(0.01);
  if (tries > 5) expect(integrated(failures, runs, tries - 1)).toBeGreaterThan(0.01);
});

it('too few tries are reported with their real chance', () => {
  expect(passChanceText({ failures: 2, runs: 14 }, 5)).toBe(
    'the unfixed bug would pass 5 runs 40% of the time',
  );
});
