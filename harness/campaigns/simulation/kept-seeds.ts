// The seeds of the findings that a corpus has for a store: `fuzz` tries them first, so that a mistake is seen to stay mended.

import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { readMany } from '../../core/read-many.ts';
import { readSavedPlan } from '../../run/run-folder/read-run.ts';

/** `series`: the folder with the runs of one workload and store. Each seed once, the latest finding first. */
export async function keptSeeds(series: string): Promise<readonly number[]> {
  const runs = (await readdir(series).catch((): string[] => [])).toSorted().toReversed();
  // A search that was killed leaves a folder without a plan.
  const plans = await readMany(runs, (run) => readSavedPlan(join(series, run)).catch(() => undefined));
  return [...new Set(plans.flatMap((plan) => plan?.seed ?? []))];
}

/** Those that were kept, then the others from `firstSeed` to `lastSeed`; of both only the share of this shard. */
export function* seedsToTry(
  kept: readonly number[],
  {
    firstSeed,
    lastSeed,
    shard,
    shards,
  }: Readonly<Record<'firstSeed' | 'lastSeed' | 'shard' | 'shards', number>>,
): Generator<number, undefined> {
  yield* kept.filter((_, i) => i % shards === shard);
  for (let seed = firstSeed + shard; seed <= lastSeed; seed += shards) if (!kept.includes(seed)) yield seed;
}
