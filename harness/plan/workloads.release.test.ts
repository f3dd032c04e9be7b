// Every workload accepts the correct cluster under faults, and finds an injected bug.

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { Level } from '../../checkers/transactions/levels.ts';
import { workloads } from '../../workloads/registry.ts';
import { runTest } from '../controller/run-test.ts';
import type { TestConfig } from './config/test-config.ts';
import { planTest } from './plan-test.ts';

async function verdict(config: Omit<TestConfig, 'environment' | 'out'>) {
  const out = await mkdtemp(join(tmpdir(), 'faultline-workloads-'));
  onTestFinished(() => rm(out, { recursive: true, force: true }));
  const { run } = await runTest(planTest({ seed: 5, ...config, environment: 'sim', out }));
  return run.verdict;
}

const light = { timeLimitMs: 5000, nodes: 3, rate: 50 };

describe.each(workloads.map(({ name }) => name))('the workload %s', (workload) => {
  const failFast = ['register', 'lock', 'append', 'wr'].includes(workload);

  it('accepts the correct register', async () => {
    const { conclusion, sentence } = await verdict({ workload, ...light });
    expect(conclusion, sentence).toBe('valid');
  });

  it('finds an injected bug', async () => {
    const mutant =
      { bank: 'half-transaction', fencing: 'no-fence', append: 'write-skew', wr: 'lost-update' }[workload] ??
      'early-ack';
    const timeLimitMs = failFast ? 20_000 : 10_000;
    const { conclusion, sentence } = await verdict({ workload, ...light, timeLimitMs, mutant, failFast });
    expect(conclusion, sentence).toBe('violation');
  });
});

it.each(['g-set', 'lin-kv'])("Maelstrom's workload %s also checks the register", async (workload) => {
  const { conclusion, sentence } = await verdict({ workload, ...light });
  expect(conclusion, sentence).toBe('valid');
  const found = await verdict({ workload, ...light, timeLimitMs: 10_000, mutant: 'early-ack' });
  expect(found.conclusion, found.sentence).toBe('violation');
});

it.each<[string, Level, string, number]>([
  ['lost-update', 'snapshot-isolation', 'lost update (G-single)', 7],
  ['write-skew', 'serializable', 'write skew (G2-item)', 7],
  ['long-fork', 'snapshot-isolation', 'long fork (G-nonadjacent)', 9],
  ['stale-snapshot', 'strong-snapshot-isolation', 'stale read', 7],
  ['aborted-read', 'read-committed', 'aborted read (G1a)', 7],
])('transactions on lists find the injected bug %s', async (mutant, consistency, anomaly, seed) => {
  const found = await verdict({
    workload: 'append',
    mutant,
    consistency,
    seed,
    timeLimitMs: 60_000,
    failFast: true,
  });
  expect(found.conclusion).toBe('violation');
  expect(found.sentence).toContain(anomaly);
});

it('allowed anomalies are not violations', async () => {
  const config = { workload: 'set', system: 'register-stale', ...light };
  expect(await verdict(config)).toMatchObject({ conclusion: 'violation' });
  const { conclusion, sentence } = await verdict({ ...config, allow: ['stale', 'lost'] });
  expect(conclusion, sentence).toBe('valid');
  await expect(verdict({ ...config, allow: ['stall'] })).rejects.toThrow("did you mean 'stale'?");
  await expect(verdict({ workload: 'register', allow: ['stale'] })).rejects.toThrow('--allow');
});
