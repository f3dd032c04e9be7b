// The worker process that runs one trial of the built-in register for each task.

import { serveTasks } from '../../../../core/workers/serve-tasks.ts';
import { countInvocations } from '../../../../run/run-state.ts';
import { violationsOf } from '../../../runner/attempt.ts';
import { unusedFaultsOf } from '../../store/trial-coverage.ts';
import { missingVerdictOf } from '../../trial-line.ts';
import { runTrial } from './run-trial.ts';
import type { TrialSummary, TrialTask } from './trial-runner.ts';
import { isValidTrial } from './trial-validity.ts';

serveTasks(async ({ trial, saveAs, ...options }: TrialTask): Promise<TrialSummary> => {
  const {
    trial: _,
    run,
    ...summary
  } = saveAs === undefined
    ? await runTrial(trial, options)
    : await (await import('./record-trial.ts')).recordTrial({ trial, ...options }, saveAs);
  const { result, verdict, history } = run;
  // A run with a mutant is never valid, but a trial that misses the bug has still checked everything.
  const isValid = isValidTrial(result) && !verdict.partial && run.problems.length === 0;
  return {
    ...summary,
    isValid,
    unusedFaults: unusedFaultsOf(run),
    violations: violationsOf(result),
    missingVerdict: missingVerdictOf(run),
    operations: countInvocations(history),
  };
});
