// Plans a test from the arguments of `faultline test`.

import { type PlannedTest, planConfig } from './plan-config.ts';
import { configFromFlags } from './settings/config-flags.ts';
import type { TestConfig } from './test-config.ts';
import type { TestArguments } from './test-options.ts';

export type PlannedArguments = PlannedTest;

/** `location` says where the run's directory belongs. Throws UsageError. */
export async function planArguments(
  args: TestArguments,
  argv: readonly string[],
  location: Pick<TestConfig, 'name' | 'out'> = {},
): Promise<PlannedTest> {
  return planConfig({ ...configFromFlags(args), ...location }, argv);
}
