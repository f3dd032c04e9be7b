// Plans a trial again after one of its faults has turned out to be impossible in the environment.

import { defined } from '../../../core/defined.ts';
import type { Shard } from '../../runner/shard.ts';
import { drawTest } from './draw-test.ts';
import type { OpeningSearch } from './opening/aims.ts';
import { firstSeed, firstTest, laterTests, type OpeningTest } from './opening/opening-tests.ts';

/** A test of the opening, of the corpus or of a seed. */
export type StoreTest = Pick<OpeningTest, 'config'> & Partial<OpeningTest>;

/** The test that takes its place in `search`, which lacks that fault. Undefined for a part of the opening that needs it. */
export function replanTest(
  search: OpeningSearch,
  { config, parts }: StoreTest,
  shard: Shard,
): StoreTest | undefined {
  const { seed, workload, faultline } = config;
  if (parts === undefined) {
    const workloads = search.workloads.filter(({ name }) => name === workload);
    return { config: { ...defined({ faultline }), ...drawTest({ ...search, workloads }, seed) } };
  }
  if (seed === firstSeed) return firstTest(search);
  // The corpus may hold a part of another shard.
  const tests = [...laterTests(search, shard), ...laterTests(search)];
  // Parts that share a cluster have the seed of the first, which may be gone.
  const others = parts.slice(1);
  return tests.find((test) => test.config.seed === seed || test.parts.some((name) => others.includes(name)));
}
