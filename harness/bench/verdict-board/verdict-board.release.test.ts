// A sample of `npm run bench:verdicts`, with every workload, command and kind of fault.

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { canSimulate } from '../../simulator/native/simulator.fixture.ts';
import { type Combination, describeCombination } from './combinations.ts';
import { gradeOf } from './grade.ts';
import { compileStore, runCombination } from './run-combination.ts';

const plain: Combination = {
  seed: 1,
  workload: 'register',
  layout: 'roles',
  habits: [],
  bug: undefined,
  accepted: [],
  nemesis: ['kill:db'],
  command: 'gate',
  isSharded: false,
};

interface Case extends Partial<Combination> {
  /** What the store must record, so that no case passes because nothing happened. */
  readonly events: readonly string[];
  readonly tags?: 'sample';
}

const brokenThread = {
  seed: 103,
  workload: 'kv',
  layout: 'nodes',
  bug: 'broken-thread',
  habits: ['slow-start'],
  nemesis: ['kill:n1', 'partition'],
} as const;

const sample: readonly Case[] = [
  {
    habits: ['setup-job', 'exits-without-db', 'idle-worker', 'stops-on-io-error'],
    nemesis: ['kill:db', 'disk-error:db'],
    events: ['exits-without-db', 'idle-worker', 'stops-on-io-error'],
    tags: 'sample',
  },
  {
    command: 'test',
    workload: 'actions',
    habits: ['slow-start', 'noisy-logs', 'wall-clock-jobs'],
    nemesis: ['clock'],
    events: [],
  },
  {
    command: 'fuzz',
    layout: 'nodes',
    habits: ['exits-on-removal'],
    nemesis: ['membership'],
    events: ['exits-on-removal'],
  },
  {
    workload: 'kv',
    layout: 'nodes',
    bug: 'loses-data',
    accepted: ['crashes'],
    nemesis: ['kill:n1'],
    isSharded: true,
    events: ['crashes', 'loses-data'],
    tags: 'sample',
  },
  // The store records each call that exceeds its rate limit.
  { command: 'test', workload: 'actions', habits: ['rate-limit'], events: [] },
  {
    command: 'test',
    workload: 'set',
    habits: ['slow-repair'],
    nemesis: ['kill:app-2'],
    events: ['slow-repair'],
  },
  {
    command: 'test',
    layout: 'nodes',
    habits: ['fixed-primary'],
    nemesis: ['kill:n1'],
    events: ['fixed-primary'],
  },
  { ...brokenThread, events: ['broken-thread'] },
  { ...brokenThread, accepted: ['crashes'], events: ['broken-thread', 'crashes'] },
  { command: 'test', bug: 'fills-up', events: ['fills-up'], tags: 'sample' },
  { command: 'test', bug: 'throttles-after-restart', events: ['throttles-after-restart'], tags: 'sample' },
  { command: 'test', habits: ['throttles', 'rare-errors', 'cold-start'], events: [], tags: 'sample' },
  { command: 'test', workload: 'set', bug: 'stopped-replica', events: ['stopped-replica'], tags: 'sample' },
  { command: 'test', layout: 'nodes', habits: ['sheds-load'], nemesis: ['kill:n1'], events: [] },
  { bug: 'type-error', events: ['type-error'] },
  { bug: 'segfaults-on-io-error', nemesis: ['disk-full:db'], events: ['segfaults-on-io-error'] },
  {
    workload: 'actions',
    bug: 'replica-refuses-jobs',
    nemesis: ['kill:app-2'],
    events: ['replica-refuses-jobs'],
  },
  {
    workload: 'actions',
    bug: 'replica-misses-jobs',
    nemesis: ['kill:app-2'],
    events: ['replica-misses-jobs'],
  },
];

describe.skipIf(!canSimulate())('the verdict agrees with the store', { timeout: 600_000 }, () => {
  let root: string;
  let server: string;
  beforeAll(async () => {
    root = await mkdtemp(join(tmpdir(), 'faultline-verdicts-'));
    server = await compileStore(root);
  });
  afterAll(() => rm(root, { recursive: true, force: true }));

  for (const [i, { events, tags = [], ...changes }] of sample.entries()) {
    const combination = { ...plain, ...changes };
    it(describeCombination(combination), { tags }, async () => {
      const observation = await runCombination(combination, server, join(root, String(i)));
      const decided = combination.bug === undefined ? /^correct and valid/ : /^buggy and invalid/;
      expect(`${gradeOf(combination, observation)}\n${observation.output}`).toMatch(decided);
      expect(observation.fired.toSorted()).toEqual(events);
    });
  }
});
