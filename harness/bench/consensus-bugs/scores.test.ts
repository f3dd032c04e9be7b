import { expect, it } from 'vitest';
import { isLoss, scoreText } from './scores.ts';

const budget = { cpuMs: 150_000, calls: 1_000_000 };
const missed = { cpuMs: Infinity, calls: Infinity };
const found = (count: number) =>
  Array.from({ length: 12 }, (_, i) => (i < count ? { cpuMs: 20_000, calls: 50_000 } : missed));

it('counts each budget by itself, and the misses in the median', () => {
  expect(scoreText([{ cpuMs: 200_000, calls: 900_000 }, { cpuMs: 9_000, calls: 1 }, missed], budget)).toBe(
    '1 of 3 within 150 CPU s, 2 within 1000k system calls, median over the budget',
  );
});

it('allows for chance, but not for the loss of a third', () => {
  expect([10, 8, 7].map((count) => isLoss(found(count), budget, 10))).toEqual([false, false, true]);
});
