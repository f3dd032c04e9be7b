import { expect, it } from 'vitest';
import { probeCpuLimitMs, trialCpuLimitMs } from './cpu-limits.ts';

const minute = 60_000;

it('gives the first trial a fifth of the campaign, between two and five minutes', () => {
  const limits = [1, 5, 10, 60, Infinity].map((minutes) => probeCpuLimitMs(minutes * minute) / minute);
  expect(limits).toEqual([2, 2, 2, 5, 5]);
});

it('gives a trial five times the cost of the median one, and a long trial more', () => {
  const finishedMs = [1_000, 8_000, 500_000, 10_000];
  const limits = [5_000, 50_000, 600_000].map((lengthMs) => trialCpuLimitMs(finishedMs, lengthMs));
  expect(limits).toEqual([50_000, 100_000, 200_000]);
});

it('does not trust the first trials to be typical', () => {
  expect(trialCpuLimitMs([1_000, 100, 100], 5_000)).toBe(2 * minute);
});
