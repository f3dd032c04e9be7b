import { expect, it } from 'vitest';
import { Stream } from '../../core/random.ts';
import { medianOf } from './measured-values.ts';
import { medianRange } from './spread.ts';

it.each([1, 2, 3, 6, 20])('two runs of one system agree: %i values', (count) => {
  const random = Stream.of(1).source();
  // Their logarithms have a standard deviation of 0.4.
  const value = () => 1_000 * Math.exp(0.8 * (random.next() + random.next() + random.next()));
  const run = () => {
    const values = Array.from({ length: count }, value);
    return { ...medianRange(values, 'ms'), median: medianOf(values) };
  };
  const pairs = Array.from({ length: 1_000 }, () => {
    const [a, b] = [run(), run()];
    return {
      contains: a.min <= b.median && b.median <= a.max,
      overlaps: a.min <= b.max && b.min <= a.max,
    };
  });
  expect(pairs.filter(({ contains }) => contains).length).toBeGreaterThan(900);
  expect(pairs.filter(({ overlaps }) => overlaps).length).toBeGreaterThan(985);
});

it('is narrower with more values that agree, and in the simulator, where no machine changes its speed', () => {
  const most = (count: number, isSimulated: boolean) =>
    medianRange(
      Array.from({ length: count }, () => 1_000),
      'per second',
      isSimulated,
    ).max;
  expect([1, 2, 6, 20].map((count) => most(count, false))).toEqual([1_850, 1_580, 1_400, 1_370]);
  expect([1, 2, 6, 20].map((count) => most(count, true))).toEqual([1_600, 1_320, 1_110, 1_040]);
});

it('contains both groups of values that form two', () => {
  const { min, max } = medianRange([5, 13, 30, 700], 'ms');
  expect(min).toBeLessThanOrEqual(5);
  expect(max).toBeGreaterThanOrEqual(700);
});

it('has a range for values of zero', () => {
  expect(medianRange([0, 0], 'ms')).toEqual({ min: 0, max: 0 });
});
