import { expect, it } from 'vitest';
import { campaignDifference, describeCampaign } from './campaign-identity.ts';
import type { FuzzOptions } from './fuzz-options.ts';
import { fuzzPlan } from './fuzz-plan.ts';

function shard(given: FuzzOptions, image?: string, variables = {}) {
  const options = { system: './store.mjs', shard: '1/2', ...given };
  return {
    plan: describeCampaign(options, fuzzPlan(options), { system: 'mine', space: {}, variables }),
    image,
  };
}

it.each<[FuzzOptions, string]>([
  [{ nodes: 5 }, 'no --nodes and --nodes 5'],
  [{ image: 'store:2' }, 'no --image and --image store:2'],
  [{ nemesis: ['kill:n1'] }, 'no --nemesis and --nemesis kill:n1'],
  [{ skipCalls: ['cas'] }, 'no --skip-calls and --skip-calls cas'],
  [{ seeds: '5..' }, '--seeds 1.. and --seeds 5..'],
  [{ shard: '2/3' }, '--shard I/2 and --shard I/3'],
])('a shard with %j belongs to another campaign', (options, difference) => {
  expect(campaignDifference(shard({}), shard(options))).toBe(difference);
});

it('shards of a Compose project must have the same variables', () => {
  expect(campaignDifference(shard({}), shard({}, undefined, { BUG: '1' }))).toContain('variables');
});

it('shards may differ in how and where they run', () => {
  const other = shard({
    shard: '2/2',
    jobs: 3,
    for: '1m',
    corpus: 'c',
    system: '/ci/store.mjs',
    environment: 'sim',
  });
  expect(campaignDifference(shard({}), other)).toBeUndefined();
});

it('shards must run the same image under one name, unless each builds its own', () => {
  const named = { image: 'store' };
  expect(campaignDifference(shard(named, 'a'), shard(named, 'b'))).toBe('the images a and b');
  expect(campaignDifference(shard(named, 'a'), shard(named, 'a'))).toBeUndefined();
  expect(campaignDifference(shard({}, 'a'), shard({}, 'b'))).toBeUndefined();
});
