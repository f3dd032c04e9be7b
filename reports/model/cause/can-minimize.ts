// Whether a verdict should lead to `faultline why`.

import type { TestRun } from '../../../harness/run-directory/finished-run.ts';
import { isImported } from '../operations/run-facts.ts';

/** `why` reruns the test, so the run must have saved its command. */
export function canMinimize({ plan, verdict }: Pick<TestRun, 'plan' | 'verdict'>): boolean {
  const isSaved = plan.command.startsWith('faultline test ');
  return verdict.conclusion === 'violation' && !isImported({ plan }) && isSaved;
}
