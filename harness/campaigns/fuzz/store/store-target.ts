// Fuzzes any store, in the simulator or in real time. Each trial is a whole test, and the corpus holds run directories.

import { configFromArgv } from '../../../plan/flags/config-command.ts';
import { flagsFromConfig } from '../../../plan/settings/config-flags.ts';
import type { FuzzPlan } from '../fuzz-plan.ts';
import type { FinishedTrial, FuzzTarget, PlannedTrial } from '../fuzz-target.ts';
import { drawTest } from './draw-test.ts';
import { keptTests, type SeededTest } from './kept-seeds.ts';
import type { StoreSearch } from './search-space.ts';
import { SimulatedTrials } from './simulated-trials.ts';
import { planOf, type SearchOptions, storeSearch } from './store-search.ts';
import { runStoreTrial } from './store-trial.ts';
import { WorkerTrials } from './worker-trials.ts';

/** Throws UsageError if no test of the store can be planned. */
export async function storeTarget(
  options: SearchOptions,
  plan: FuzzPlan,
  hasKnownFindings: boolean,
): Promise<FuzzTarget> {
  let search = await storeSearch(options);
  // A trial must not stop at a known violation, or it would hide those after it.
  if (hasKnownFindings)
    search = { ...search, workloads: search.workloads.map((each) => ({ ...each, endsEarly: false })) };
  const first = await planOf(drawTest(search, 1));
  const isSimulated = first.environment.simulatesController === true;
  const executor = isSimulated ? new SimulatedTrials(plan.maxCpuMs) : new WorkerTrials();
  const notes = (search.leftOut ?? []).map((reason) => `skipped the workload ${reason}`);
  /** Some faults turn out to be impossible only once the environment is up. Unless the user named them, they are dropped. */
  const withoutImpossibleFault = (trial: FinishedTrial): FinishedTrial => {
    const { finding, ...line } = trial.line;
    const [note, fault] = /the (\S+) fault is not possible here: [^;]*/.exec(finding?.summary ?? '') ?? [];
    if (note === undefined || finding?.kind !== 'harness' || options.nemesis !== undefined) return trial;
    if (search.faults.includes(fault ?? '')) notes.push(note);
    search = { ...search, faults: search.faults.filter((name) => name !== fault) };
    return { ...trial, line: { ...line, isUnknown: true, note } };
  };
  const planned = (test: SeededTest): PlannedTrial => ({
    seed: test.seed,
    features: featuresOf(search, test.words),
    run: async (signal) => withoutImpossibleFault(await runStoreTrial(test, executor, plan.corpus, signal)),
  });
  return {
    system: first.summary.system.name,
    space: spaceOf(search),
    notes,
    corpus: (await keptTests(plan.corpus, search)).map(planned),
    draw: (seed) => planned({ seed, words: drawTest(search, seed) }),
    [Symbol.asyncDispose]: () => executor[Symbol.asyncDispose](),
  };
}

function spaceOf({ faults, workloads, settings = {} }: StoreSearch): FuzzTarget['space'] {
  return {
    faults,
    workloads: workloads.map(({ name }) => name),
    settings: Object.entries(settings).flatMap(([name, values]) => values.map((value) => `${name}=${value}`)),
  };
}

/** Each value of each flag, whatever the flags are, and each optional call that the test makes. `kill:leader` also counts as `kill`. */
function featuresOf({ workloads }: StoreSearch, argv: readonly string[]): readonly string[] {
  const config = configFromArgv(argv);
  const { seed: _, ...flags } = flagsFromConfig(config);
  const optional = workloads.find(({ name }) => name === argv[1])?.skippableCalls ?? [];
  const calls = optional.filter((f) => !config.skipCalls?.includes(f)).map((f) => `call=${f}`);
  const values = Object.entries(flags).flatMap(([flag, value]) =>
    String(value)
      .split(',')
      .flatMap((each) => [`${flag}=${each}`, `${flag}=${each.split(':')[0]}`]),
  );
  return [...new Set([`workload=${argv[1]}`, ...calls, ...values])];
}
