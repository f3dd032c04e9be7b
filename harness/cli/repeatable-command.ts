// The command of a run, to run it again with other faults.

import { parseTestArguments, wordsOf } from '../campaigns/fuzz/read-command.ts';
import { refuseForeignStore } from '../campaigns/simulation/store-of-run.ts';
import { traitsOf } from '../core/environment-traits.ts';
import { UsageError } from '../core/errors.ts';
import { withoutFlags } from '../plan/repeated-words.ts';
import type { TestRun } from '../run/finished-run.ts';
import { refuseForeignPlan } from './refuse-foreign-plan.ts';

/** What recorded faults replace, and what belongs to one run. */
export const replacedFlags = ['faults', 'fail-fast', 'nemesis', 'time-limit', 'warm-up', 'keep', 'out'];

/** Its command without `faultline`. Throws UsageError for a run that cannot be repeated, or that names code from elsewhere. */
export async function repeatableCommand(
  path: string,
  { plan }: TestRun,
  system: string | undefined,
): Promise<readonly string[]> {
  const [, ...words] = wordsOf(plan.command);
  if (words[0] !== 'test')
    throw new UsageError(
      `${path}: was not made by "faultline test", so that it cannot be repeated; "faultline explain ${path}" shows its violation`,
    );
  const repeated = withoutFlags(words, ['seed']);
  // Not the environment of its plan: in a folder from elsewhere the command may differ, and name machines.
  const { env = 'local', system: own } = await parseTestArguments(words);
  if (traitsOf(env).isDeterministic && own !== undefined && system === undefined) {
    await refuseForeignStore(path, own);
    return words;
  }
  await refuseForeignPlan({ folder: path, plan: repeated, commands: [repeated], system });
  return words;
}
