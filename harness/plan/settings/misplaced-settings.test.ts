import { expect, it } from 'vitest';
import type { TestConfig } from '../config/test-config.ts';
import { planConfig } from '../plan-config.ts';
import { refuseEndlessWarmUp } from '../refuse-impossible.ts';
import { refuseMisplacedSettings } from './misplaced-settings.ts';

it('refuses a warm-up that leaves no time, unless there are no faults', () => {
  const config = { workload: 'register', warmUpMs: 9_000, timeLimitMs: 5_000 };
  expect(() => refuseEndlessWarmUp({ ...config, nemesis: ['none'] })).not.toThrow();
  expect(() => refuseEndlessWarmUp(config)).toThrow('--warm-up: 9s leaves no time for faults');
});

it.each<[TestConfig, Partial<TestConfig>, string]>([
  [{ workload: 'echo', latencyMs: 5 }, { bin: 'x' }, '--latency is for Maelstrom nodes; add --bin'],
  [
    { workload: 'set', running: { composeFile: 'x' } },
    { environment: 'compose' },
    '--compose-file is for --env compose, not local',
  ],
  [
    { workload: 'set', image: 'x', environment: 'local' },
    { environment: 'sim' },
    '--image is for --env docker or sim',
  ],
])('refuses %j without %j', (config, remedy, message) => {
  expect(() => refuseMisplacedSettings(config)).toThrow(message);
  expect(() => refuseMisplacedSettings({ ...config, ...remedy })).not.toThrow();
});

it('refuses a mutant of Maelstrom nodes', async () => {
  await expect(planConfig({ workload: 'echo', bin: 'x', mutant: 'dirty-read' })).rejects.toThrow(
    '--mutant is for the built-in register',
  );
});

it('says nothing about a setting that tunes what the test lacks', async () => {
  const tuning = {
    nemesisIntervalMs: 1_000,
    waitForResume: true,
    rereadKeys: true,
    baseImage: 'x',
    failFast: true,
  };
  expect((await planConfig({ workload: 'set', nemesis: ['none'], ...tuning })).warnings).toEqual([]);
});
