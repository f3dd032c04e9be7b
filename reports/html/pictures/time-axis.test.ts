import { expect, it } from 'vitest';
import { timeMarks } from './time-axis.ts';

it.each([
  [0, 2e9, ['0.0 s', '0.5 s', '1.0 s', '1.5 s', '2.0 s']],
  [1_394_300_000, 1_395_100_000, ['1.394 s +400 µs', '+600 µs', '+800 µs', '1.395 s']],
])('labels the ticks from %d to %d ns with at most three decimals', (from, to, labels) => {
  expect(timeMarks(from, to, 5).map(({ text }) => text)).toEqual(labels);
});
