import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { planConfig } from '../plan/plan-config.ts';
import { runTest } from './run-test.ts';

it.each([
  ['operations', true],
  ['environment down', false],
  ['check', false],
])('an interruption at the stage "%s" makes the history partial: %s', async (stage, partial) => {
  const out = await mkdtemp(join(tmpdir(), 'faultline-interrupted-'));
  onTestFinished(() => rm(out, { recursive: true }));
  const short = { nodes: 1, nemesis: ['none'], timeLimitMs: 2_000, rate: 50, seed: 1, out };
  const { plan } = await planConfig({ workload: 'register', environment: 'sim', ...short });
  const interruption = new AbortController();
  const { run } = await runTest(plan, {
    signal: interruption.signal,
    observer: {
      stage: (name) => {
        if (name === stage) interruption.abort();
      },
    },
  });
  expect(run.verdict).toMatchObject({ conclusion: 'interrupted', partial });
});
