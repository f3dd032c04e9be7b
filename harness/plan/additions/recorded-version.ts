// Gives a test that is repeated the additions with which it was recorded. Pure.

import type { TestVersion } from '../../run/additions.ts';
import type { PlanSummary } from '../../run/finished-run.ts';
import type { TestConfig } from '../config/test-config.ts';
import { isBuiltIn } from '../environments.ts';
import { versionOfReleasedRun } from '../released/saved-versions.ts';
import { isOlder, versionOf } from './table.ts';

export function versionOfRun(plan: Partial<PlanSummary>): TestVersion | undefined {
  return plan.writtenFor ?? versionOfReleasedRun(plan);
}

/** For the same run again, even if the adapter's pin has changed since. `loaded` is the system of the config's file. */
export function withVersion<Config extends TestConfig>(
  config: Config,
  recorded: TestVersion | undefined,
  loaded: TestConfig['system'],
): Config {
  const current = currentVersion(config, loaded);
  return current && recorded && current !== recorded ? { ...config, faultline: recorded } : config;
}

/** For recorded faults, whose violation may need the additions of their version. A later version only finds more. */
export function withRecordedVersion(
  config: TestConfig,
  { writtenFor }: { readonly writtenFor?: TestVersion },
  loaded: TestConfig['system'],
): TestConfig {
  const current = currentVersion(config, loaded);
  return current && writtenFor && isOlder(current, writtenFor)
    ? { faultline: writtenFor, ...config }
    : config;
}

function currentVersion(config: TestConfig, system = config.system): TestVersion | undefined {
  if (typeof system === 'object') return versionOf({ ...config, system }, system);
  return config.bin === undefined && isBuiltIn(system) ? undefined : versionOf(config, {});
}
