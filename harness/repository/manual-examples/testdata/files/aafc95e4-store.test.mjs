// store.test.mjs
import { run } from 'faultline';
import 'faultline/vitest';
import { expect, test } from 'vitest';

test('the store stays linearizable', { timeout: 120_000 }, async () => {
  const result = await run({
    system: './store.mjs',
    workload: 'register',
    environment: 'sim',
    nodes: 1,
    nemesis: ['power'],
    timeLimitMs: 4_000,
    seed: 1,
  });
  expect(result).toBeLinearizable();
});
