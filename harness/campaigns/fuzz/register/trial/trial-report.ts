// Makes the run of a trial tell how to repeat the trial. Pure.

import { shellWords } from '../../../../core/process/shell-words.ts';
import type { TestRun } from '../../../../run-directory/finished-run.ts';
import type { TrialResult } from './run-trial.ts';

/** `file` replays the trial, if it has a finding. */
export function reportedRun(
  { trial: { seed, mutant }, findings: [finding], run }: TrialResult,
  file: string,
): TestRun {
  const argv =
    finding === undefined
      ? ['fuzz', '--seeds', String(seed), ...(mutant === undefined ? [] : ['--mutant', mutant])]
      : ['replay', file];
  return { ...run, plan: { ...run.plan, command: shellWords(['faultline', ...argv]) } };
}
