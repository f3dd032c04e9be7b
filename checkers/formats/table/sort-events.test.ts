import { expect, test } from 'vitest';
import { randomNumbers } from '../../random-numbers.ts';
import { sortEvents } from './sort-events.ts';

test.each([3, 100, 20_000])('the events of %i calls are in the order of their times', (length) => {
  const random = randomNumbers(length);
  const start = Float64Array.from({ length }, () => Math.floor(random() * 2 ** 50));
  const end = start.map((time) => (random() < 0.1 ? Number.NaN : time + Math.floor(random() * 2 ** 40)));
  const none = new Int32Array(length).fill(-1);
  const timeOf = (event: number) => (event % 2 === 0 ? start : end)[event >> 1] as number;
  const order = [...sortEvents({ start, end, client: none, key: none })];
  const all = Array.from({ length: 2 * length }, (_, event) => event);
  const expected = all.filter((event) => !Number.isNaN(timeOf(event)));
  expect(order).toEqual(expected.sort((a, b) => timeOf(a) - timeOf(b) || a - b));
});
