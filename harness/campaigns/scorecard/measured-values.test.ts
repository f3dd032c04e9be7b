import { expect, it } from 'vitest';
import { msOf, rangeText, spreadText, valueText } from './measured-values.ts';

it('values have their unit', () => {
  expect(valueText(1_500, 'ms')).toBe('1.5 s');
  expect(valueText(0.987, 'ratio')).toBe('0.99');
  expect(valueText(1_234, 'per second')).toBe('1,234/s');
  expect(msOf(1_234_567)).toBe(1.23);
});

it('the spread has the median, the 95th percentile and the worst value', () => {
  const hundred = Array.from({ length: 100 }, (_, i) => 100 - i);
  expect(spreadText(hundred)).toBe('median 50 ms, p95 95 ms, worst 100 ms');
});

it('a range has one unit, unless its ends differ', () => {
  expect(rangeText({ min: 180, max: 702 }, 'ms')).toBe('180 to 702 ms');
  expect(rangeText({ min: 180, max: 7_020 }, 'ms')).toBe('180 ms to 7.02 s');
});
