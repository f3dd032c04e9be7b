// Gives a test that is repeated the additions with which it was recorded.

import type { TestVersion } from '../../facts/additions.ts';
import type { PlanSummary } from '../../facts/plan-summary.ts';
import type { TestConfig } from '../config/test-config.ts';
import { isBuiltIn } from '../environments.ts';
import { versionOfReleasedRun } from '../released/saved-versions.ts';
import { versionOf } from './table.ts';

export function versionOfRun(plan: Partial<PlanSummary>): TestVersion | undefined {
  return plan.writtenFor ?? versionOfReleasedRun(plan);
}

/** The adapter's pin may have changed since, and only the config's own setting takes precedence. `loaded` is the system of the config's file. */
export function withVersion<Config extends TestConfig>(
  config: Config,
  recorded: TestVersion | undefined,
  loaded: TestConfig['system'],
): Config {
  const current = currentVersion(config, loaded);
  return current && recorded && current !== recorded ? { faultline: recorded, ...config } : config;
}

export function currentVersion(config: TestConfig, system = config.system): TestVersion | undefined {
  if (typeof system === 'object') return versionOf({ ...config, system }, system);
  return config.bin === undefined && isBuiltIn(system) ? undefined : versionOf(config, {});
}
