import { expect, it } from 'vitest';
import { passChance, passChanceText, triesFor } from './tries.ts';

it('uses the exact lower bound of the failure rate', () => {
  // With n failures in n runs the bound is 0.05^(1/n), and with one it is 1 - 0.95^(1/n).
  expect(passChance({ failures: 10, runs: 10 }, 1)).toBeCloseTo(1 - 0.05 ** (1 / 10), 6);
  expect(passChance({ failures: 1, runs: 100 }, 100)).toBeCloseTo(0.95, 6);
  expect(passChance({ failures: 1000, runs: 1000 }, 1)).toBeCloseTo(1 - 0.05 ** (1 / 1000), 6);
  expect(passChance({ failures: 0, runs: 100 }, 1000)).toBe(1);
});

it.each([0.02, 0.05, 0.2, 0.6])(
  'a bug that fails at a rate of %d passes less than 1% of the time',
  (rate) => {
    const runs = 100;
    let [chanceOfCount, kept, passes] = [(1 - rate) ** runs, 0, 0];
    for (let failures = 1; failures <= runs; failures++) {
      chanceOfCount *= ((runs - failures + 1) / failures) * (rate / (1 - rate));
      kept += chanceOfCount;
      passes += chanceOfCount * (1 - rate) ** triesFor({ failures, runs });
    }
    expect(passes / kept).toBeLessThan(0.01);
  },
);

it('chooses the fewest tries that reach 1%, within limits', () => {
  const measured = { failures: 5, runs: 10 };
  expect(passChance(measured, triesFor(measured))).toBeLessThan(0.01);
  expect(passChance(measured, triesFor(measured) - 1)).toBeGreaterThan(0.01);
  expect(triesFor({ failures: 10, runs: 10 })).toBe(5);
  expect(triesFor({ failures: 1, runs: 100 })).toBe(1000);
});

it.each([
  [2, 14, 5, '90'],
  [5, 10, 19, '0.9'],
  [5, 10, 13, '4'],
  [10, 10, 20, '0.1'],
])('rounds the bound up to one digit: %i of %i, %i tries', (failures, runs, tries, percent) => {
  expect(passChanceText({ failures, runs }, tries)).toBe(
    `the unfixed bug would pass ${tries} runs at most ${percent}% of the time`,
  );
});

it('gives no bound that says nothing', () => {
  expect(passChanceText({ failures: 1, runs: 3 }, 3)).toBe('the unfixed bug could well pass 3 runs');
});
