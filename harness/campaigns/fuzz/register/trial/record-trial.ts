// Runs a trial of the built-in register with a run directory, which trials in a campaign do not have.

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { writeReports } from '../../../../check/write-reports.ts';
import { runTest } from '../../../../controller/run-test.ts';
import { version } from '../../../../core/version.ts';
import { openRunDirectory } from '../../../../run-directory/run-directory.ts';
import { copyRun } from '../../campaign-directory.ts';
import { trialFile, writeTrial } from '../../corpus.ts';
import { planTrial, resultOf, type TrialResult, type WatchedPlan } from './run-trial.ts';
import { faultsIn } from './saved-faults.ts';
import { reportedRun } from './trial-report.ts';
import type { TrialTask } from './trial-runner.ts';

/** Writes the run and its reports to the new `directory`, and with a finding also the trial file that replays it. */
export async function recordTrial(
  { trial, scenario, faults }: TrialTask,
  directory: string,
  plan = (out: string): WatchedPlan => planTrial(trial, { out, scenario, faults }),
): Promise<TrialResult> {
  const out = await mkdtemp(join(tmpdir(), 'faultline-trial-'));
  try {
    const watched = plan(out);
    const ran = await runTest(watched.plan);
    const result = resultOf(trial, watched, ran.run);
    const { findings, digest } = result;
    const [finding] = findings;
    const file = join(directory, trialFile);
    const run = reportedRun(result, file);
    await copyRun(ran.directory.path, directory);
    if (finding !== undefined) {
      const did = scenario === undefined ? { faults: faultsIn(run.history) } : { scenario };
      const content = { trial, ...did, finding, digest, version: version() };
      await writeTrial(file, { format: scenario === undefined ? 1 : 2, ...content });
    }
    await writeReports(run, openRunDirectory(directory), () => {});
    return { ...result, run };
  } finally {
    await rm(out, { recursive: true, force: true });
  }
}
