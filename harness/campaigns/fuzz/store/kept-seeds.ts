// A store's trials in the corpus, which a campaign runs before it draws new ones.

import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { actions } from '../../../../checkers/actions/steps.ts';
import { plural } from '../../../../checkers/plural.ts';
import { type UncheckedItem, unchecked } from '../../../../checkers/unchecked-item.ts';
import { readMany } from '../../../core/read-many.ts';
import { awaitWriteCall } from '../../../nemesis/await-write.ts';
import { testOfRun } from '../../../plan/config/test-of-run.ts';
import { readSavedPlan } from '../../../run-directory/read-run.ts';
import { allowsTarget } from './draw-targets.ts';
import { type DrawnSettings, drawnSettings, drawTest, trialConfig } from './draw-test.ts';
import {
  isPacedByUser,
  mayKeepConnections,
  nodeCount,
  type SearchedWorkload,
  type StoreSearch,
  type TrialConfig,
} from './search-space.ts';

/** One test for each workload and seed, the latest finding of a workload first. */
export async function keptTests(
  corpus: string,
  search: StoreSearch,
  onOmission?: (omission: UncheckedItem) => void,
): Promise<readonly TrialConfig[]> {
  const tests = new Map<string, TrialConfig>();
  for (const workload of search.workloads) {
    const series = join(corpus, workload.series ?? workload.name);
    const runs = (await readdir(series).catch((): string[] => [])).toSorted().toReversed();
    // A campaign that was killed leaves a directory without a plan.
    const found = await readMany(runs, (run) => readDrawnTest(join(series, run)).catch(() => undefined));
    for (const test of found.filter((each) => each !== undefined)) {
      const { seed, drawn } = test;
      const keepsNodes = allowsNodes(search, drawn);
      if (!keepsNodes) onOmission?.(resized(drawn));
      // The saved settings come first, because a seed draws another test once the adapter has more faults or settings.
      const saved = withoutIgnored(search, workload, drawn);
      const config =
        keepsNodes && isWithin(search, workload, saved)
          ? trialConfig(search, workload, seed, saved)
          : drawTest({ ...search, workloads: [workload] }, seed);
      const key = `${workload.name} ${seed}`;
      if (!tests.has(key)) tests.set(key, config);
    }
  }
  return [...tests.values()];
}

interface DrawnTest {
  readonly seed: number;
  readonly drawn: DrawnSettings;
}

async function readDrawnTest(directory: string): Promise<DrawnTest> {
  const plan = await readSavedPlan(directory);
  const { config } = testOfRun(directory, plan);
  const given = drawnSettings.filter((name) => config[name] !== undefined);
  return {
    seed: plan.seed,
    drawn: Object.fromEntries(given.map((name) => [name, config[name]])),
  };
}

/** A store that is fuzzed in several sizes has no fixed members. */
function allowsNodes({ nodes, largerSizes }: StoreSearch, drawn: DrawnSettings): boolean {
  if (nodes === undefined || String(drawn.nodes) === String(nodes)) return true;
  return largerSizes !== undefined && largerSizes.length > 0;
}

function resized({ nodes = 3 }: DrawnSettings): UncheckedItem {
  return unchecked({
    level: 'warning',
    name: `the corpus's trials with ${plural(nodeCount(nodes), 'node')}`,
    why: 'this campaign has other nodes; list both numbers in `fuzz.sizes`, or delete the corpus',
  });
}

/** Actions ignore `keepConnections` unless their adapter rolls back, so the trial is the same without it. */
function withoutIgnored(
  search: StoreSearch,
  workload: SearchedWorkload,
  drawn: DrawnSettings,
): DrawnSettings {
  const { keepConnections: _, ...others } = drawn;
  return workload.name === actions && !mayKeepConnections(search, workload) ? others : drawn;
}

/** Whether this campaign could have drawn the test, apart from its nodes. */
function isWithin(search: StoreSearch, workload: SearchedWorkload, drawn: DrawnSettings): boolean {
  const { nemesis, skipCalls = [], settings } = drawn;
  const allowed = { ...search, faults: [...search.faults, ...(search.undrawnFaults ?? [])] };
  const hasValue = ([name = '', value = '']: string[]) => search.settings?.[name]?.includes(value) === true;
  return (
    nemesis?.every((entry) => entry === 'none' || allowsTarget(allowed, entry)) === true &&
    (drawn.maxOutageMs ?? 0) <= (search.maxOutageMs ?? Infinity) &&
    (drawn.faultCalls?.includes(awaitWriteCall) !== true || !isPacedByUser(search)) &&
    (drawn.largeValueBytes ?? 0) <= (search.largeValueBytes ?? 0) &&
    (drawn.followLeader !== true || search.canFollowLeader === true) &&
    (drawn.keepConnections !== true || mayKeepConnections(search, workload)) &&
    skipCalls.every((f) => workload.skippableCalls?.includes(f)) &&
    (settings?.split(',') ?? []).every((entry) => hasValue(entry.split(/=(.*)/s)))
  );
}
