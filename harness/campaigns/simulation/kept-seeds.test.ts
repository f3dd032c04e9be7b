import { describe, expect, it } from 'vitest';
import { keptSeeds, seedsToTry } from './kept-seeds.ts';

describe('the seeds of a search', () => {
  it('begin with those of earlier findings, and none comes twice', () => {
    const plan = { firstSeed: 1, lastSeed: 4, shard: 0, shards: 1 };
    expect([...seedsToTry([9, 2], plan)]).toEqual([9, 2, 1, 3, 4]);
  });

  it('are divided among the shards', () => {
    const ofShard = (shard: number) => [
      ...seedsToTry([9, 3], { firstSeed: 1, lastSeed: 4, shard, shards: 2 }),
    ];
    expect([ofShard(0), ofShard(1)]).toEqual([
      [9, 1],
      [3, 2, 4],
    ]);
  });

  it('have no earlier findings without a corpus', async () => {
    expect(await keptSeeds('no-such-corpus')).toEqual([]);
  });
});
