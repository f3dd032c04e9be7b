// The worker process that runs one trial of the built-in register for each task.

import { serveTasks } from '../../../core/workers/serve-tasks.ts';
import { runTrial } from './run-trial.ts';
import type { TrialSummary, TrialTask } from './trial-runner.ts';

serveTasks(async ({ trial, ...options }: TrialTask): Promise<TrialSummary> => {
  const { digest, simulatedMs, events, findings, run } = await runTrial(trial, options);
  return { digest, simulatedMs, events, findings, isValid: run.verdict.conclusion === 'valid' };
});
