import { once } from 'node:events';
import { expect, it } from 'vitest';
import { realTime } from './run-time.ts';

it.each([1.5, 0, -2])('a timeout of %d ms, as computed from a deadline, expires', async (ms) => {
  const signal = realTime.timeout(ms);
  await once(signal, 'abort');
  expect(signal.reason).toMatchObject({ name: 'TimeoutError' });
});
