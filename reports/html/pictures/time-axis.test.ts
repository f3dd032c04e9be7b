import { expect, it } from 'vitest';
import { timeAxis, timeMarks } from './time-axis.ts';

it.each([
  [0, 2e9, ['0.0 s', '0.5 s', '1.0 s', '1.5 s', '2.0 s']],
  [1_394_300_000, 1_395_100_000, ['1.394 s +400 µs', '+600 µs', '+800 µs', '1.395 s']],
])('labels the ticks from %d to %d ns with at most three decimals', (from, to, labels) => {
  expect(timeMarks(from, to, 5).map(({ text }) => text)).toEqual(labels);
});

it('compresses a wait, and converts positions back to the same times', () => {
  const { x, timeAt } = timeAxis(0, 130e9, { left: 0, right: 100, waitFrom: 10e9 });
  expect([0, 5e9, 10e9, 70e9, 130e9, 200e9].map((time) => Math.round(x(time)))).toEqual([
    0, 43, 86, 93, 100, 100,
  ]);
  for (const time of [1e9, 10e9, 99e9]) expect(timeAt(x(time)) / time).toBeCloseTo(1);
});
