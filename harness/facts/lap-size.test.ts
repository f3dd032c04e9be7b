import { expect, it } from 'vitest';
import { lapSize } from './lap-size.ts';

it.each([
  ['sim', 3, { calls: 48, lengthMs: 16_000 }],
  ['local', 100, { calls: 48, lengthMs: 480 }],
  ['local', 3, { calls: 14, lengthMs: 4_666 }],
  ['local', 0.5, { calls: 4, lengthMs: 8_000 }],
])('a lap in %s at %d calls a second has %j', (environment, rate, size) => {
  expect(lapSize({ concurrency: 2, rate, environment })).toMatchObject(size);
});
