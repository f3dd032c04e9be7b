import { expect, it } from 'vitest';
import { Steering } from './steering.ts';

it('avoids the call that a finding needs, and not the rest of its workload', () => {
  const tests = [['workload=set'], ['workload=kv'], ['workload=kv', 'call=compact']];
  const draw = (seed: number) => ({ seed, features: tests[seed % 3] ?? [] });
  const steering = new Steering();
  for (let seed = 0; seed < 30; seed++)
    steering.observe(draw(seed).features, seed % 3 === 2 ? ['missed event'] : []);
  const replaced = [0, 0, 0];
  for (let seed = 0; seed < 300; seed++)
    if (steering.choose(seed, draw).seed !== seed) replaced[seed % 3] = (replaced[seed % 3] ?? 0) + 1;
  expect(replaced.slice(0, 2)).toEqual([0, 0]);
  expect(replaced[2]).toBeGreaterThan(75);
});
