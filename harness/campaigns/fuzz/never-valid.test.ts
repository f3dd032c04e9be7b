import { expect, it } from 'vitest';
import type { FuzzOptions } from './fuzz-options.ts';
import { fuzzPlan } from './fuzz-plan.ts';
import type { PlannedTrial } from './fuzz-target.ts';
import { whyCampaignNeverValid } from './never-valid.ts';

const draw = (seed: number): PlannedTrial => ({
  seed,
  features: [],
  faults: [seed === 3 ? 'pause' : 'kill'],
  run: () => Promise.reject(new Error('planning runs no trial')),
});

it.each<[FuzzOptions, string[]]>([
  [{ seeds: '1..3', minTrials: 4 }, []],
  [{ seeds: '1..3', minTrials: 5 }, ['at most 4 trials']],
  [{ seeds: '1..2' }, ['no trial has pause']],
  [{ seeds: '1..3', shard: '2/2' }, []],
  [{ seeds: '4..', minTrials: 1_000 }, []],
])('a campaign with %j is never valid because of %j', (options, reasons) => {
  const source = { corpus: [], opening: [draw(100)], draw };
  expect(
    whyCampaignNeverValid(fuzzPlan(options), { goals: [{ kind: 'fault', name: 'pause' }] }, source),
  ).toEqual(reasons.map((reason) => expect.stringContaining(reason)));
});
