// Runs a trial of the built-in register with a run directory, which trials in a campaign do not have.

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { writeReports } from '../../../../check/write-reports.ts';
import { shellWords } from '../../../../core/process/shell-words.ts';
import { openRunDirectory } from '../../../../run/run-directory/run-directory.ts';
import { runTest } from '../../../../run/run-test.ts';
import { version } from '../../../../run/version.ts';
import { copyRun } from '../../campaign-directory.ts';
import { trialFile, writeTrial } from '../../corpus.ts';
import { planTrial, resultOf, type TrialResult } from './run-trial.ts';
import type { TrialTask } from './trial-runner.ts';

/** Writes the run and its reports to the new `directory`, and with a finding also the trial file that replays it. */
export async function recordTrial({ trial, scenario }: TrialTask, directory: string): Promise<TrialResult> {
  const out = await mkdtemp(join(tmpdir(), 'faultline-trial-'));
  try {
    const watched = planTrial(trial, { out, scenario });
    const { summary } = watched.plan;
    const ran = await runTest(watched.plan);
    const result = resultOf(trial, watched, ran.run);
    const {
      findings: [finding],
      digest,
    } = result;
    const file = join(directory, trialFile);
    const mutant = trial.mutant === undefined ? [] : ['--mutant', trial.mutant];
    const argv =
      finding === undefined ? ['fuzz', '--seeds', String(trial.seed), ...mutant] : ['replay', file];
    const { verdict } = ran.run;
    // The checkers of a run see neither Raft's rules nor a trial's last phase.
    const isUnseen =
      finding !== undefined && finding.kind !== 'harness' && verdict.conclusion !== 'violation';
    const sentence = `INVALID${trial.mutant === undefined ? '' : ` [mutant ${trial.mutant}]`}: ${finding?.summary}`;
    const run = {
      ...ran.run,
      plan: { ...summary, command: shellWords(['faultline', ...argv]) },
      ...(isUnseen && { verdict: { conclusion: 'violation' as const, sentence, partial: verdict.partial } }),
    };
    await copyRun(ran.directory.path, directory);
    if (finding !== undefined) {
      const content = { trial, ...(scenario && { scenario }), finding, digest, version: version() };
      await writeTrial(file, { format: scenario === undefined ? 1 : 2, ...content });
    }
    await writeReports(run, openRunDirectory(directory), () => {});
    return { ...result, run };
  } finally {
    await rm(out, { recursive: true, force: true });
  }
}
