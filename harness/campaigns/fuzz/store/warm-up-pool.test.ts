import { expect, it } from 'vitest';
import type { TrialConfig } from './search-space.ts';
import { WarmUpPool } from './warm-up-pool.ts';

const trial: TrialConfig = { workload: 'register', seed: 1, rate: 80, concurrency: 6, opTimeoutMs: 500 };
const warmUp = (timeout: number) => [
  { node: '', call: 'write', calls: 50, answers: 50 - timeout, errors: timeout > 0 ? { timeout } : {} },
];

function backgroundAfter(earlier: readonly [Partial<TrialConfig>, number][]): unknown {
  const pool = new WarmUpPool();
  for (const [changes, timeouts] of earlier) pool.add({ ...trial, ...changes }, warmUp(timeouts));
  return JSON.parse(pool.applyTo({ ...trial, seed: 9 }).backgroundErrors ?? 'null');
}

it('adds up the warm-ups that had errors, each of them once', () => {
  const lighter = { seed: 2, rate: 40, concurrency: '1n', opTimeoutMs: 1_000 };
  const background = backgroundAfter([
    [{}, 1],
    [{}, 1],
    [lighter, 2],
    [{ seed: 3 }, 0],
  ]);
  expect(background).toEqual({ write: { calls: 100, errors: { timeout: 3 } } });
});

it.each<Partial<TrialConfig>>([
  { rate: 240 },
  { concurrency: '4n' },
  { opTimeoutMs: 300 },
  { workload: 'set' },
  { settings: 'sync=always' },
])('leaves out a warm-up with %j, whose errors may not be usual for the trial', (changes) => {
  expect(backgroundAfter([[changes, 10]])).toBeNull();
});
