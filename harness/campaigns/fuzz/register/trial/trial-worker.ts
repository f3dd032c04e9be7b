// The worker process that runs one trial of the built-in register for each task.

import { extentOf } from '../../../../../checkers/coverage/extent.ts';
import { serveTasks } from '../../../../core/workers/serve-tasks.ts';
import { countInvocations } from '../../../../run/run-state.ts';
import { outcomeOf } from '../../../runner/attempt.ts';
import { unusedFaultsOf } from '../../store/trial-coverage.ts';
import { missingVerdictOf } from '../../trial-line.ts';
import { runTrial } from './run-trial.ts';
import { faultsIn } from './saved-faults.ts';
import type { TrialSummary, TrialTask } from './trial-runner.ts';

serveTasks(async ({ trial, saveAs, ...options }: TrialTask): Promise<TrialSummary> => {
  const {
    trial: _,
    run,
    ...summary
  } = saveAs === undefined
    ? await runTrial(trial, options)
    : await (await import('./record-trial.ts')).recordTrial({ trial, ...options }, saveAs);
  const { history } = run;
  return {
    ...summary,
    outcome: outcomeOf(run),
    ...(summary.findings.length > 0 && options.scenario === undefined && { faults: faultsIn(history) }),
    extent: extentOf(run),
    unusedFaults: unusedFaultsOf(run),
    missingVerdict: missingVerdictOf(run),
    operations: countInvocations(history),
  };
});
