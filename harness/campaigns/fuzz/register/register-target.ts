// Fuzzes the built-in register in its own simulator. Trials run in memory, and the corpus holds each as a small file.

import { conclusionOf } from '../../../../checkers/checklist.ts';
import { mutantNamed } from '../../../../cluster/built-in/mutants/catalogue.ts';
import { featureNames } from '../../../../cluster/built-in/simulator/features/check-feature.ts';
import { defined } from '../../../core/defined.ts';
import { readMany } from '../../../core/read-many.ts';
import { onePerSignature } from '../../runner/attempt.ts';
import { corpusFiles, readTrial, type SavedTrial, saveTrial } from '../corpus.ts';
import type { FuzzPlan } from '../fuzz-plan.ts';
import type { FuzzTarget, PlannedTrial } from '../fuzz-target.ts';
import { ownItems } from '../trial-checklist.ts';
import type { TrialLine } from '../trial-line.ts';
import { faultsToDraw } from './trial/draw-faults.ts';
import { drawTrial, type Trial } from './trial/trial.ts';
import { passedFeatureChecks, withFeature, withoutFaults } from './trial/trial-feature.ts';
import { TrialRunner, type TrialSummary, type TrialTask } from './trial/trial-runner.ts';

/** Throws UsageError for an invalid corpus. */
export async function registerTarget(plan: FuzzPlan): Promise<FuzzTarget> {
  const saved = await savedTrials(plan);
  const mutant = plan.mutant === undefined ? undefined : mutantNamed(plan.mutant);
  const runner = new TrialRunner();
  const planned = (drawn: TrialTask): PlannedTrial => ({
    seed: drawn.trial.seed,
    features: featuresOf(drawn),
    async run({ signal }) {
      const { task, summary } = await runToReport(runner, drawn, signal);
      const line = lineOf(task.trial, summary);
      const { finding, digest } = line;
      const done = { trial: task.trial, digest, ...defined({ faults: summary.faults }) };
      return {
        line,
        ...(finding && { addToCorpus: () => saveTrial(plan.corpus, done, finding) }),
        // A trial that crashed its worker has no digest, and would crash it again.
        ...(digest !== '' && {
          saveRun: async (saveAs) => {
            await runner.run({ ...task, saveAs });
          },
        }),
        [Symbol.asyncDispose]: () => Promise.resolve(),
      };
    },
  });
  return {
    system: 'register',
    space: {
      faults: faultsToDraw(mutant),
      workloads: ['register', 'list'],
      ...(mutant === undefined && { features: featureNames }),
    },
    notes: [],
    countExtraTrials: async () => saved.length,
    start: async () => ({
      corpus: saved.map(({ trial, scenario, faults }) => planned({ trial, scenario, faults })),
      draw: (seed) => planned({ trial: withFeature(drawTrial(seed, mutant), plan.firstSeed) }),
    }),
    [Symbol.asyncDispose]: () => runner[Symbol.asyncDispose](),
  };
}

/** If the trial finds only a broken feature, its run without faults is reported. */
async function runToReport(
  runner: TrialRunner,
  task: TrialTask,
  signal: AbortSignal,
): Promise<{ readonly task: TrialTask; readonly summary: TrialSummary }> {
  const isOfFeature = ({ findings }: TrialSummary): boolean => findings[0]?.kind === 'feature';
  const summary = await runner.run(task, signal);
  if (!isOfFeature(summary)) return { task, summary };
  const calm = { trial: withoutFaults(task.trial) };
  const again = await runner.run(calm, signal);
  return isOfFeature(again) ? { task: calm, summary: again } : { task, summary };
}

/** The saved trials that have the same mutant, or none. */
async function savedTrials({ corpus, mutant }: FuzzPlan): Promise<readonly SavedTrial[]> {
  const saved = await readMany(await corpusFiles(corpus), readTrial);
  const mutantOf = ({ trial }: SavedTrial): string | undefined =>
    trial.mutant === undefined ? undefined : mutantNamed(trial.mutant)?.name;
  return saved.filter((each) => mutantOf(each) === mutant);
}

function featuresOf({ trial, scenario }: TrialTask): readonly string[] {
  const { seed: _seed, ...drawn } = trial;
  const features = Object.entries(drawn).flatMap(([name, value]) =>
    [value].flat().map((each) => `${name}=${JSON.stringify(each)}`),
  );
  return scenario === undefined ? features : [...features, 'scenario'];
}

function lineOf(trial: Trial, summary: TrialSummary): TrialLine {
  const { digest, simulatedMs, events, findings, missingVerdict, operations, unusedFaults = [] } = summary;
  const { checklist: ofRun, excused, omissions, violations: all = [] } = summary.outcome ?? {};
  const [finding] = findings;
  const checklist = ofRun && [...ofRun, ...(finding === undefined ? passedFeatureChecks(trial) : [])];
  const isUnknown = finding === undefined && conclusionOf(ownItems(checklist ?? [])) !== 'valid';
  const faults = [...trial.nemesis, ...(trial.events ?? [])];
  const violations = onePerSignature(all);
  return {
    seed: trial.seed,
    digest,
    simulatedMs,
    events,
    isUnknown,
    ...defined({
      finding,
      operations,
      checklist,
      excused,
      omissions,
      extent: summary.extent,
      feature: trial.feature,
    }),
    ...(isUnknown && missingVerdict),
    ...(violations.length > 0 && { violations }),
    ...(finding === undefined && unusedFaults.length > 0 && { unusedFaults }),
    // A trial that ended its worker has no record of any fault.
    ...(digest === '' && violations.length > 0 && { unusedFaults: faults }),
    workload: trial.workload ?? 'register',
    faults,
  };
}
