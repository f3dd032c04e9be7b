import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import type { EnvironmentProvider } from '../../core/environment.ts';
import { EnvironmentError } from '../../core/errors.ts';
import { planConfig } from '../../plan/plan-config.ts';
import { runTest } from '../run-test.ts';

it.each([
  { starts: false, blocked: ['n1'], isAdvised: true },
  { starts: false, blocked: [], isAdvised: false },
  { starts: true, blocked: ['n1'], isAdvised: false },
])('only a blocked store that fails is advised egress: true: %j', async ({ starts, blocked, isAdvised }) => {
  const out = await mkdtemp(join(tmpdir(), 'faultline-blocked-'));
  onTestFinished(() => rm(out, { recursive: true }));
  const short = { nodes: 1, nemesis: ['none'], timeLimitMs: 2_000, rate: 50, seed: 1, out };
  const { plan } = await planConfig({ workload: 'register', environment: 'sim', ...short });
  const environment: EnvironmentProvider = {
    ...plan.environment,
    up: async (options) =>
      Object.assign(await plan.environment.up(options), { blockedNodes: async () => blocked }),
  };
  const start = () => Promise.reject(new EnvironmentError('no database'));
  const { run } = await runTest({
    ...plan,
    environment,
    system: { ...plan.system, ...(!starts && { start }) },
  });
  expect(run.verdict.conclusion).toBe(starts ? 'valid' : 'harness-failure');
  expect((run.notes ?? []).some((note) => note.includes('add egress: true'))).toBe(isAdvised);
});
