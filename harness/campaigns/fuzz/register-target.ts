// Fuzzes the built-in register. Its trials run in memory, and one with a finding is saved as a small file.

import { mutantNamed } from '../../../cluster/mutants/catalogue.ts';
import { readMany } from '../../core/read-many.ts';
import { corpusFiles, readTrial, type SavedTrial, saveTrial } from './corpus.ts';
import type { FuzzPlan, FuzzTarget } from './fuzz-loop.ts';
import type { TrialLine } from './tally.ts';
import { drawTrial, type Trial } from './trial/trial.ts';
import { TrialRunner, type TrialSummary, type TrialTask } from './trial/trial-runner.ts';

interface RegisterTrial extends TrialTask {
  readonly isSaved: boolean;
}

/** Throws UsageError for an invalid corpus. */
export async function registerTarget(plan: FuzzPlan): Promise<FuzzTarget<RegisterTrial>> {
  const saved = await savedTrials(plan);
  const runner = new TrialRunner();
  return {
    introduction: [],
    trials: trialsOf(saved, plan),
    run: async ({ trial, scenario }, signal) => lineOf(trial, await runner.run({ trial, scenario }, signal)),
    async record({ trial, isSaved }, line) {
      const { finding, digest } = line;
      if (finding === undefined || isSaved) return line;
      return { ...line, kept: await saveTrial(plan.corpus, { trial, digest }, finding) };
    },
    describe: ({ kind, summary }) => `${kind}: ${summary}`,
    conclude: ({ advice }, summary) => ({ results: [summary], advice }),
    [Symbol.asyncDispose]: () => runner[Symbol.asyncDispose](),
  };
}

function* trialsOf(saved: readonly SavedTrial[], plan: FuzzPlan): Generator<RegisterTrial> {
  for (const { trial, scenario } of saved) yield { trial, scenario, isSaved: true };
  const mutant = plan.mutant === undefined ? undefined : mutantNamed(plan.mutant);
  for (let seed = plan.firstSeed + plan.shard; seed <= plan.lastSeed; seed += plan.shards)
    yield { trial: drawTrial(seed, mutant), isSaved: false };
}

/** This shard's share of the saved trials that have the same mutant, or none. */
async function savedTrials({ corpus, mutant, shard, shards }: FuzzPlan): Promise<readonly SavedTrial[]> {
  const saved = await readMany(await corpusFiles(corpus), readTrial);
  const mutantOf = ({ trial }: SavedTrial): string | undefined =>
    trial.mutant === undefined ? undefined : mutantNamed(trial.mutant)?.name;
  return saved.filter((each) => mutantOf(each) === mutant).filter((_, i) => i % shards === shard);
}

function lineOf(trial: Trial, { digest, simulatedMs, events, findings, isValid }: TrialSummary): TrialLine {
  const [finding] = findings;
  return {
    seed: trial.seed,
    digest,
    simulatedMs,
    events,
    isUnknown: finding === undefined && !isValid,
    ...(finding && { finding }),
    faults: [...trial.nemesis, ...(trial.events ?? [])],
  };
}
