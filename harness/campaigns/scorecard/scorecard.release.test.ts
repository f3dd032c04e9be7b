// Each guarantee is held by the sound register, and broken by a mutant or in a configuration that cannot keep it.

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { simEnvironment } from '../../../cluster/built-in/simulator/simulated-environment.ts';
import { calmProfile } from '../../../cluster/built-in/simulator/world/profile.ts';
import { guarantees } from './guarantees/registry.ts';
import { runExperiment } from './run-experiment.ts';
import type { Experiment, ExperimentResult, Setting } from './scorecard.ts';

let directory = '';
beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'faultline-scorecard-'));
});
afterAll(() => rm(directory, { recursive: true, force: true }));

function assess(guarantee: string, result: ExperimentResult) {
  return guarantees.find(({ name }) => guarantee.startsWith(name))?.assess([result]);
}

/** The check by one experiment, of which only the rounds or phases at these places are made. */
async function checked(...experiment: Parameters<typeof resultOf>) {
  return assess(experiment[0], await resultOf(...experiment));
}

async function resultOf(
  experiment: string,
  places: readonly number[],
  cluster: Partial<Setting> = {},
  config: Experiment['config'] = {},
) {
  const setting = { system: 'register', environment: 'sim', seed: 1, ...cluster };
  const type = guarantees.find(({ name }) => experiment.startsWith(name));
  const whole = type?.experiments(false, setting).find(({ name }) => name === experiment);
  if (type === undefined || whole === undefined) throw new Error(`no experiment ${experiment}`);
  const { rounds, load } = whole;
  const chosen = <T>(all: readonly T[]) => places.flatMap((place) => all.at(place) ?? []);
  return runExperiment(
    {
      ...whole,
      config: { rate: 40, ...whole.config, timeLimitMs: 8_000, ...config },
      ...(rounds && { rounds: (nodes) => chosen(rounds(nodes)) }),
      ...(load && { load: (nodes) => ({ ...load(nodes), phases: chosen(load(nodes).phases) }) }),
    },
    setting,
    { directory, signal: new AbortController().signal, say: () => {}, onEnvironment: () => {} },
  );
}

describe('a guarantee', { timeout: 300_000 }, () => {
  it.each([
    ['availability-kill', [0, -1], {}],
    ['recovery-power', [0, 1], {}],
    ['slow-minority-delay', [0, 1, 2], { nodes: 3 }],
    // With reads at all nodes and at each one.
    ['scaling-clients', [0, 4, 6, 8, 9, 10, 11, 12], {}],
  ] as const)('is held by the register: %s', async (experiment, places, cluster) => {
    expect(await checked(experiment, places, cluster)).toMatchObject({ standing: 'held' });
  });

  it.each([
    ['safety-partition', [], { mutant: 'stale-read' }],
    ['safety-transactions', [], { mutant: 'long-fork' }],
    ['safety-locks', [], { mutant: 'no-fence' }],
    ['safety-random-schedules', [], { mutant: 'figure-8' }],
    ['availability-random-schedules', [], { mutant: 'never-asks-again', seed: 5 }],
    ['availability-kill', [0], { mutant: 'vote-for-ever', nodes: 3 }],
    // The slow one of two nodes is needed for a majority.
    ['slow-minority-slow', [0, 1, 2], { nodes: 2 }],
    ['slow-minority-slow', [0, 1, 2], { nodes: 2, seed: 2 }],
  ] as const)('is broken: %s, %j, %j', async (experiment, places, cluster) => {
    expect(await checked(experiment, places, cluster)).toMatchObject({ standing: 'broken' });
  });

  it.each([
    ['availability-partition', [0], { system: 'register-stale' }, 'not-shown'],
    ['recovery-power', [0, 1], { mutant: 'no-sync', nodes: 3 }, 'not-shown'],
    ['timing-clock', [], { mutant: 'wall-clock-lease' }, 'not-shown'],
    ['reads-usual', [0], { system: 'register-stale' }, 'not-shown'],
  ] as const)(
    'on safety alone is broken by a violation: %s, %j, %j',
    async (experiment, places, cluster, own) => {
      const result = await resultOf(experiment, places, cluster);
      expect(assess('safety', result)).toMatchObject({ standing: 'broken' });
      expect(assess(experiment, result)).toMatchObject({ standing: own });
    },
  );

  it('has the speed of weaker variants from one simulated run', async () => {
    const { loads = [] } = await resultOf('reads-speed', [0], { nodes: 3 });
    expect(loads.map(({ perSecond }) => perSecond > 0)).toEqual([true, true, true]);
  });

  it('is broken: with slow CPUs, heartbeats queue behind requests from many clients', async () => {
    const environment = simEnvironment({ seed: 1, profile: { ...calmProfile, eventUs: 1_000 } });
    const assessment = await checked('scaling-clients', [0, 4, 6, 8], {}, { environment });
    expect(assessment).toMatchObject({ standing: 'broken' });
  });
});
