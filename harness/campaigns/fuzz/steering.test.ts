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
  const workloads = Array.from({ length: 300 }, (_, seed) => steering.choose(seed, draw).features[0]);
  expect(workloads.filter((each) => each === 'workload=kv')).toHaveLength(200);
});

it.each([
  ['crash: panic', 1, 25],
  ['watch: missed', 100, 100],
])('if all trials of a workload hit "%s", it keeps %i to %i of 100', (signature, min, max) => {
  const draw = (seed: number) => ({ seed, features: [seed % 2 === 0 ? 'workload=set' : 'workload=kv'] });
  const steering = new Steering();
  for (let seed = 0; seed < 10; seed++)
    steering.observe(draw(seed).features, seed % 2 === 0 ? [] : [signature]);
  const kept = Array.from({ length: 200 }, (_, seed) => steering.choose(seed, draw).seed % 2).filter(Boolean);
  expect(kept.length).toBeGreaterThanOrEqual(min);
  expect(kept.length).toBeLessThanOrEqual(max);
});
