import { expect, it } from 'vitest';
import { LapPool } from './lap-pool.ts';
import type { TrialConfig } from './search-space.ts';

const trial: TrialConfig = { workload: 'register', seed: 1, rate: 80, concurrency: 6, opTimeoutMs: 500 };
const laps = (timeout: number) => [
  { node: '', call: 'write', calls: 500, answers: 500 - timeout, errors: timeout > 0 ? { timeout } : {} },
];

function backgroundAfter(...earlier: readonly [Partial<TrialConfig>, number][]): unknown {
  const pool = new LapPool();
  for (const [changes, timeouts] of earlier) pool.add({ ...trial, ...changes }, laps(timeouts));
  return JSON.parse(pool.applyTo({ ...trial, seed: 9 }).backgroundErrors ?? 'null');
}

it('adds up the runs that had errors under the same or a lighter load', () => {
  const lighter = { rate: 40, concurrency: '1n', opTimeoutMs: 1_000 };
  const background = backgroundAfter([{}, 10], [lighter, 5], [{ rate: 10 }, 0]);
  expect(background).toEqual({ write: { calls: 1_000, errors: { timeout: 15 } } });
});

it.each<Partial<TrialConfig>>([
  { rate: 240 },
  { concurrency: '4n' },
  { opTimeoutMs: 300 },
  { workload: 'set' },
  { settings: 'sync=always' },
])('leaves out a run with %j, whose errors may not be usual for the trial', (changes) => {
  expect(backgroundAfter([changes, 10])).toBeNull();
});
