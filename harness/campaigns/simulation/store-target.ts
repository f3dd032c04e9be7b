// Fuzzes a store in the simulator. Each trial is a whole test, and one with a finding is saved as its run directory.

import { shellWords } from '../../core/process/shell-words.ts';
import type { FuzzPlan, FuzzTarget } from '../fuzz/fuzz-loop.ts';
import { AssertionCoverage } from './assertion-coverage.ts';
import { keptTests, type SeededTest, testsToTry } from './kept-seeds.ts';
import { type SearchArguments, storeSearch } from './store-search.ts';
import { StoreTrials } from './store-trial.ts';

/** Throws UsageError if no test of the store can be planned. */
export async function storeTarget(
  args: SearchArguments,
  plan: FuzzPlan,
  maxCpuMs: number | undefined,
): Promise<FuzzTarget<SeededTest>> {
  const search = await storeSearch(args);
  const saved = await keptTests(plan.corpus, search);
  const trials = new StoreTrials({ corpus: plan.corpus, maxCpuMs });
  const coverage = new AssertionCoverage();
  const savedSeeds = saved.map(({ seed }) => seed).join(', ');
  return {
    introduction: [
      `workloads: ${search.workloads.map(({ name }) => name).join(', ')}; faults: ${search.faults.join(', ') || 'none'}`,
      ...(search.leftOut ?? []).map((reason) => `skipped: the workload ${reason}`),
      ...(saved.length === 0
        ? []
        : [`starting with the seeds of earlier findings in ${plan.corpus}: ${savedSeeds}`]),
    ],
    trials: testsToTry(saved, search, plan),
    run: (test, signal) => trials.run(test, signal),
    record(_, line) {
      coverage.add(line);
      return Promise.resolve(line);
    },
    describe: ({ summary }) => summary,
    conclude: ({ firstKept }, summary) => ({
      results: [
        ...coverage.lines,
        summary,
        ...(firstKept === undefined ? [] : [`Next: ${shellWords(['faultline', 'shrink', firstKept])}`]),
      ],
      advice: [],
    }),
    // Each trial removes its own processes and files.
    [Symbol.asyncDispose]: () => Promise.resolve(),
  };
}
