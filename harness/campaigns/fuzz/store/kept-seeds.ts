// A store's trials in the corpus, which a campaign runs before it draws new ones.

import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { readMany } from '../../../core/read-many.ts';
import { testOfRun } from '../../../plan/config/test-of-run.ts';
import { readSavedPlan } from '../../../run/run-directory/read-run.ts';
import { type DrawnTest, drawnFlagsOf, drawTest, testArgv } from './draw-test.ts';
import type { StoreSearch } from './search-space.ts';

export interface SeededTest {
  readonly seed: number;
  readonly words: readonly string[];
}

/** One test for each workload and seed, the latest finding of a workload first. */
export async function keptTests(corpus: string, search: StoreSearch): Promise<readonly SeededTest[]> {
  const tests = new Map<string, SeededTest>();
  for (const workload of search.workloads) {
    const series = join(corpus, workload.series ?? workload.name);
    const runs = (await readdir(series).catch((): string[] => [])).toSorted().toReversed();
    // A campaign that was killed leaves a directory without a plan.
    const found = await readMany(runs, (run) => readDrawnTest(join(series, run)).catch(() => undefined));
    for (const { seed, flags } of found.filter((test) => test !== undefined)) {
      const saved = { workload, seed, flags };
      // The saved flags come first, because a seed draws another test once the adapter has more faults or settings.
      const words = isWithin(search, saved)
        ? testArgv(search, saved)
        : drawTest({ ...search, workloads: [workload] }, seed);
      const key = `${workload.name} ${seed}`;
      if (!tests.has(key)) tests.set(key, { seed, words });
    }
  }
  return [...tests.values()];
}

async function readDrawnTest(directory: string): Promise<Pick<DrawnTest, 'seed' | 'flags'>> {
  const plan = await readSavedPlan(directory);
  return { seed: plan.seed, flags: drawnFlagsOf(testOfRun(directory, plan).config) };
}

/** Whether this campaign could have drawn the test. */
function isWithin(
  { faults, nodes, settings = {}, ...search }: StoreSearch,
  { workload, flags }: DrawnTest,
): boolean {
  const entries = (flag: string): string[] =>
    flags[flag] === undefined ? [] : String(flags[flag]).split(',');
  const hasValue = ([name = '', value = '']: string[]) => settings[name]?.includes(value) === true;
  return (
    flags['nemesis'] !== undefined &&
    entries('nemesis').every((fault) => fault === 'none' || faults.includes(fault.split(':')[0] ?? '')) &&
    !(search.syncsLater === true && entries('nemesis').includes('power:all')) &&
    (nodes === undefined || flags['nodes'] === nodes) &&
    (flags['follow-leader'] === undefined || search.canFollowLeader === true) &&
    (flags['keep-connections'] === undefined || search.canKeepConnections === true) &&
    entries('skip-calls').every((f) => workload.skippableCalls?.includes(f)) &&
    entries('settings').every((entry) => hasValue(entry.split(/=(.*)/s)))
  );
}
