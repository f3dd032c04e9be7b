// The names that users give to their adapters and checkers are labels, and select no behavior.

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { storeSystem } from '../../cluster/adapter/store-system.ts';
import { systems } from '../../cluster/systems/registry.ts';
import { runTest } from '../controller/run-test.ts';
import { repeat } from '../generator/sources.ts';
import { linuxSimulator } from '../simulator/provider.ts';
import { planTest } from './plan-test.ts';

it.each(systems.map(({ name }) => name))(
  'an adapter named %s runs its own processes in simulated time',
  (name) => {
    const system = storeSystem({ name, start: () => ['true'], read: async () => 1, write: async () => {} });
    expect(planTest({ workload: 'register', environment: 'sim', system }).environment).toBe(linuxSimulator);
  },
);

it.each(['crashes', 'stats', 'coverage'])('the violation of a checker named %s counts', async (name) => {
  const out = await mkdtemp(join(tmpdir(), 'faultline-names-'));
  onTestFinished(() => rm(out, { recursive: true, force: true }));
  const checker = { name, check: async () => ({ validity: 'invalid' as const, summary: 'found by mine' }) };
  const workload = { name: 'mine', generator: repeat({ f: 'read', key: 'k' }), required: [], checker };
  const config = { workload, environment: 'sim', nodes: 1, nemesis: [], timeLimitMs: 500, seed: 1, out };
  const { run } = await runTest(planTest(config));
  expect(run.verdict.sentence).toMatch(/^INVALID: found by mine .*no faults/);
  expect(run.result.parts?.[name]?.validity).toBe('valid');
});
