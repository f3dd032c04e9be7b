// Decides which replies a run records as they are, for the user's own checker to interpret.

import type { Checker } from '../../../checkers/checker.ts';
import { isBuiltInCall } from '../../../cluster/adapter/clients/call-results.ts';
import type { TestPlan } from '../../controller/state/test-plan.ts';
import type { Workload } from '../../generator/workload.ts';
import { importChecker } from '../user-files/custom-checker.ts';

/**
 * A custom model sees only results, so all of its calls are its own. Any other custom checker sees failures too, and may rely on
 * what `false` means for a built-in call. Throws UsageError if the checker cannot be loaded.
 */
export async function withOwnCalls(plan: TestPlan, workloadFile: string | undefined): Promise<TestPlan> {
  const checker = await ownCheckerOf(plan.workload, workloadFile ?? plan.workload.name);
  if (checker === undefined) return plan;
  const { object } = plan.workload;
  return { ...plan, isOwnCall: (f) => checker.hasCustomModel === true || !isBuiltInCall(f, object) };
}

async function ownCheckerOf({ checker }: Workload, name: string): Promise<Checker | undefined> {
  if ('check' in checker) return checker;
  if (checker.checker !== 'custom') return undefined;
  return (await importChecker(checker, `workload ${name}: its ${checker.isModel ? 'model' : 'checker'}`))
    .checker;
}
