// Makes the run of a trial tell what the trial found, and how to repeat it. Pure.

import { violated } from '../../../../../checkers/checklist.ts';
import { shellWords } from '../../../../core/process/shell-words.ts';
import type { TestRun } from '../../../../run/finished-run.ts';
import { verdictSentence } from '../../../../run/verdict/verdict-sentence.ts';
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
  const plan = { ...run.plan, command: shellWords(['faultline', ...argv]) };
  const { conclusion, partial, checklist: own = [] } = run.verdict;
  if (finding === undefined || finding.kind === 'harness' || conclusion === 'violation')
    return { ...run, plan };
  // The checkers of a run see neither Raft's rules nor a trial's last phase.
  const checklist = [violated({ kind: 'check', name: finding.kind }, finding.summary), ...own];
  const sentence = verdictSentence('violation', finding.summary, { mutant });
  return { ...run, plan, verdict: { conclusion: 'violation', ...sentence, partial, checklist } };
}
