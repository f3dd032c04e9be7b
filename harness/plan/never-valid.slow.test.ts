import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { runTest } from '../controller/run-test.ts';
import type { TestConfig } from './config/test-config.ts';
import { planConfig } from './plan-config.ts';

const test = {
  workload: 'register',
  environment: 'sim',
  nemesis: ['kill'],
  timeLimitMs: 5_000,
  seed: 1,
  nodes: 3,
  rate: 20,
};

it.each<[Partial<TestConfig>, string]>([
  [{ faultCalls: '[[2000,"kill",["n1"]]]' }, 'valid'],
  [{ faultCalls: '[[9000,"kill",["n1"]]]' }, 'unknown'],
  [{ faultCalls: '[[2000,"kill",["n1"]]]', nemesis: ['kill', 'pause'] }, 'unknown'],
  [{ shortestWaitMs: 1_000, nemesisIntervalMs: 2_000 }, 'valid'],
  [{ shortestWaitMs: 5_000, nemesisIntervalMs: 6_000 }, 'unknown'],
  [{ atMost: 'messages=30' }, 'unknown'],
])('the plan of a test with %j agrees with its verdict, %s', async (changes, conclusion) => {
  const out = await mkdtemp(join(tmpdir(), 'faultline-never-valid-'));
  onTestFinished(() => rm(out, { recursive: true }));
  const { plan, neverValid } = await planConfig({ ...test, ...changes, out });
  expect((await runTest(plan)).run.verdict.conclusion).toBe(conclusion);
  expect(neverValid !== undefined).toBe(conclusion === 'unknown');
});

it('only warns of an interval with which a lucky seed is valid', async () => {
  const { warnings, neverValid } = await planConfig({ ...test, nemesisIntervalMs: 60_000 });
  expect([warnings, neverValid]).toEqual([[expect.stringContaining('most seeds')], undefined]);
});
