// Fuzzes any store, in the simulator or in real time. Each trial is a whole test, and the corpus holds run directories.

import { countsAgainstStore, withViolationsAccepted } from '../../../../checkers/checklist.ts';
import { type UncheckedItem, unchecked } from '../../../../checkers/unchecked-item.ts';
import { defined } from '../../../core/defined.ts';
import type { System } from '../../../core/system.ts';
import { parseSavedConfig } from '../../../plan/config/saved-config.ts';
import { planConfig } from '../../../plan/plan-config.ts';
import { imagesOf } from '../../../plan/system-image.ts';
import { requireSimulator } from '../../../simulator/launch.ts';
import type { Activity } from '../../../terminal/activity-file.ts';
import type { ExpectedViolation } from '../../runner/policy.ts';
import type { Shard } from '../../runner/shard.ts';
import { unpackStoreImages } from '../../simulation/store-images.ts';
import { undrawnSizes } from '../cluster-sizes.ts';
import type { FuzzPlan } from '../fuzz-plan.ts';
import type { FuzzTarget, PlannedTrial, TrialSource } from '../fuzz-target.ts';
import { skippedOpening } from '../missed-opening.ts';
import { registerOmissions } from '../register-omissions.ts';
import { missingVerdict } from '../trial-checklist.ts';
import { drawTest } from './draw-test.ts';
import { keptTests } from './kept-seeds.ts';
import type { OpeningSearch } from './opening/aims.ts';
import { withLargeValues } from './opening/large-values.ts';
import { firstTest, laterTests, maxOpeningTests, withParts } from './opening/opening-tests.ts';
import { recallOrMeasure } from './recall-or-measure.ts';
import { faultOf, type SearchOptions, type StoreSearch } from './search-space.ts';
import { SimulatedTrials } from './simulated-trials.ts';
import { storeSearch } from './store-search.ts';
import type { StoreTrial } from './store-trial.ts';
import { StoreTrials } from './store-trials.ts';
import { WorkerTrials } from './worker-trials.ts';

/** Throws UsageError if no test of the store can be planned, and EnvironmentError if it cannot be simulated here. */
export async function storeTarget(
  options: SearchOptions,
  plan: FuzzPlan,
  expected: readonly ExpectedViolation[],
): Promise<FuzzTarget> {
  const searched = await storeSearch(options);
  const { plan: example, warnings } = await planConfig(drawTest(searched, 1));
  const isSimulated = example.environment.simulatesController === true;
  const restrictions = isSimulated ? await requireSimulator(imagesOf(example.system).length > 0) : [];
  const notes = [...restrictions, ...warnings];
  const roles = (example.system.roles ?? []).map(({ system, ...role }) => ({
    ...role,
    ...(system.syncsLater && { syncsLater: true }),
    ...(system.raft && { raft: true }),
  }));
  const search = {
    ...(await withLargeValues(searched, example.system.maxValueBytes)),
    campaignSeed: plan.firstSeed,
    nodeNames: example.summary.nodes,
    roles,
    hasFixedPrimary: example.system.hasFixedPrimary === true,
    isLeaderless: example.system.leaderless === true,
    declaresMajority: example.summary.nodesAvailableWithMajority !== undefined,
    ...defined({ declaresRaft: example.summary.declaresRaft, isKnownRaft: example.summary.isKnownRaft }),
  };
  const executor = isSimulated ? new SimulatedTrials(plan) : new WorkerTrials();
  const trials = new StoreTrials(search, {
    options,
    plan,
    expected,
    executor,
    system: example.summary.system.name,
  });
  trials.omissions.push(...leftOutOf(search, options, example.system));
  if (!hasOpening(plan)) trials.omissions.push(skippedOpening(plan.firstSeed));
  return {
    system: example.summary.system.name,
    ...prebuiltImage(example.system),
    ...defined({ variables: example.system.compose?.shardVariables }),
    space: spaceOf(search),
    ...(search.nemesis && { nemesis: search.nemesis }),
    ...defined({ undrawnFaults: search.undrawnFaults }),
    countExtraTrials: async () =>
      (hasOpening(plan) ? maxOpeningTests(search) : 0) + (await keptTests(plan.corpus, search)).length,
    notes,
    omissions: trials.omissions,
    async start(signal, say, observe) {
      // Trials print nothing, so a long build would look like a hang. The first run reports an image that is not available.
      const images = isSimulated
        ? await unpackStoreImages(parseSavedConfig(example.summary.config), { note: say, signal }).catch(
            () => undefined,
          )
        : undefined;
      if (executor instanceof WorkerTrials) executor.onNote = say;
      const measure = () =>
        recallOrMeasure({
          search: trials.search,
          system: example.system,
          corpus: images && plan.corpus,
          inputs: [
            ...(images ?? []).map(({ id }) => id),
            JSON.stringify(example.system.compose?.shardVariables ?? {}),
          ],
          async run(test) {
            using observer = observe(trials.planned(test));
            const onActivity = (activity: Activity): void =>
              observer.onActivity(() => `measuring, ${activity() ?? 'running'}`);
            const deferral = hasOpening(plan) ? 'on-stall' : undefined;
            return await trials.run(test, { signal, observer: { ...observer, onActivity }, deferral });
          },
          signal,
          say,
        });
      const measurement = await measureWithPossibleFault(trials, measure);
      if (executor instanceof WorkerTrials) executor.onNote = undefined;
      const { measured, trial } = measurement;
      const problem = trial?.problem;
      const didNotStart = problem?.stage === 'system up';
      if (didNotStart && !hasStalled(trial))
        say(`the first trial did not start, so it is tried again: ${problem.message}`);
      if (problem !== undefined) notes.push(`measuring the store failed: ${problem.message}`);
      else if (measured.timing === undefined && !signal.aborted)
        notes.push('no write succeeded when the store was measured, so trials have a default timing');
      const unmeasured = trials.search;
      trials.learn(measured, example.system);
      return {
        ...defined({ timing: measured.timing }),
        ...(await openingOf(trials, unmeasured, measurement, options, plan, signal)),
        isNeverValid: () => hasOpening(plan) && trials.unreadable.isHopeless,
        didNotStart,
        corpus: await corpusOf(trials, plan),
        draw: (seed) => trials.planned({ config: drawTest(trials.search, seed) }),
      };
    },
    [Symbol.asyncDispose]: () => executor[Symbol.asyncDispose](),
  };
}

async function corpusOf(trials: StoreTrials, { corpus }: FuzzPlan): Promise<TrialSource['corpus']> {
  const tests = await keptTests(corpus, trials.search, (omission) => trials.omissions.push(omission));
  return tests.map((config) => trials.planned(withParts(trials.search, config)));
}

/** Measures again whenever the first trial's fault turns out to be impossible here. */
async function measureWithPossibleFault(
  trials: StoreTrials,
  measure: () => ReturnType<typeof recallOrMeasure>,
): ReturnType<typeof recallOrMeasure> {
  const { faults } = trials.search;
  const measurement = await measure();
  if (trials.search.faults.length === faults.length || measurement.trial?.hasNewViolation === true)
    return measurement;
  await measurement.trial?.[Symbol.asyncDispose]();
  return measureWithPossibleFault(trials, measure);
}

/**
 * Every shard measures the store, but the first trial counts in only one, unless it has found something or stalled. If it reached
 * no verdict for another reason, it runs again with what was measured, unless it was interrupted or a check could not read the store.
 */
async function openingOf(
  trials: StoreTrials,
  unmeasured: OpeningSearch,
  measurement: Awaited<ReturnType<typeof recallOrMeasure>>,
  { nemesis = [] }: SearchOptions,
  plan: FuzzPlan,
  signal: AbortSignal,
): Promise<Pick<TrialSource, 'first' | 'opening' | 'unopened'>> {
  const { search } = trials;
  const { trial } = measurement;
  const test = firstTest(trial === undefined ? unmeasured : search);
  const { shard } = plan;
  const isOpened = hasOpening(plan);
  // Without a fault, it would only count toward --min-trials.
  const hasPoint = test.config.nemesis?.[0] !== 'none' || search.faults.length === 0;
  const isWanted = isOpened && hasPoint && shard.index === 1;
  const counts =
    trial?.hasNewViolation === true ||
    hasStalled(trial) ||
    (trial !== undefined && signal.aborted) ||
    (isOpened && trial?.isUnreadable === true) ||
    (isWanted &&
      trial !== undefined &&
      (trial.isDeferred === true || missingVerdict(trial.line) === undefined));
  if (!counts) await trial?.[Symbol.asyncDispose]();
  const later = (of?: Shard) => (isOpened ? laterTests(search, of) : []);
  const opened = [test, ...later()].flatMap((each) => trials.planned(each).faults ?? []);
  return {
    ...(counts && trial && { first: alreadyRun(trials.planned(measurement.test), trial) }),
    opening: [...(isWanted && !counts ? [test] : []), ...later(shard)].map((each) => trials.planned(each)),
    unopened: nemesis.filter((entry) => search.faults.includes(faultOf(entry)) && !opened.includes(entry)),
  };
}

function alreadyRun(planned: PlannedTrial, trial: StoreTrial): PlannedTrial {
  return {
    ...planned,
    run: async (control) => (control.deferral === 'settling' ? planned.run(control) : trial),
  };
}

/** A deferred trial has yet to show that. */
function hasStalled(trial: StoreTrial | undefined): boolean {
  if (trial === undefined || trial.isDeferred === true) return false;
  return countsAgainstStore(withViolationsAccepted(trial.line.checklist ?? []));
}

/** A single seed asks for its own trial. */
function hasOpening({ firstSeed, lastSeed }: FuzzPlan): boolean {
  return firstSeed !== lastSeed;
}

function leftOutOf(search: StoreSearch, options: SearchOptions, system: System): readonly UncheckedItem[] {
  const { consistency = 'linearizable' } = options;
  const hasDeletes = system.deletesRegisters === true && consistency === 'linearizable';
  const ofRegisters = registerOmissions({
    hasDeletes,
    hasLargeValues: system.maxValueBytes !== undefined,
  });
  return [
    ...(search.leftOut ?? []),
    ...overriddenExceptions(options, search),
    ...undrawnSizes(options),
    ...(search.workloads.some(({ name }) => name === 'register') ? ofRegisters : []),
  ];
}

function overriddenExceptions(
  { except = [] }: SearchOptions,
  { faults }: StoreSearch,
): readonly UncheckedItem[] {
  const both = except.filter((fault) => faults.includes(fault)).join(',');
  return both === ''
    ? []
    : [
        unchecked({
          level: 'warning',
          name: `applying --except ${both}`,
          why: '--nemesis names the same',
        }),
      ];
}

function prebuiltImage({ software }: System): Pick<FuzzTarget, 'image'> {
  if (software === undefined) return {};
  const { images = [], dockerfile, builds = {}, containers } = software;
  if (dockerfile !== undefined || Object.keys(builds).length > 0) return {};
  const image = containers === undefined ? images.at(-1) : images.join(',');
  return image === undefined ? {} : { image };
}

function spaceOf({ faults, workloads, settings = {} }: StoreSearch): FuzzTarget['space'] {
  return {
    faults,
    workloads: workloads.map(({ name, nameInRuns = name }) => nameInRuns),
    settings: Object.entries(settings).flatMap(([name, values]) => values.map((value) => `${name}=${value}`)),
  };
}
