// Whether faults can destroy what nodes wrote before the first operation. Pure.

import type { TestConfig } from '../config/test-config.ts';

/** Whether one of these faults discards unsynced data. */
export function losesUnsyncedData(faults: readonly string[]): boolean {
  return faults.includes('power') || faults.includes('disk-error');
}

/**
 * Repeats recorded faults under the rule that they were recorded with. Recordings of earlier versions have no `durableStart`, and
 * may depend on losing the files of the first start. The built-in register syncs those itself.
 */
export function withRecordedStart<Config extends Pick<TestConfig, 'system' | 'firstStartLoss'>>(
  config: Config,
  { faults, durableStart }: { readonly faults: readonly string[]; readonly durableStart?: true | undefined },
): Config {
  const isAffected = losesUnsyncedData(faults) && (config.system ?? 'register') !== 'register';
  return isAffected && durableStart === undefined ? { firstStartLoss: true, ...config } : config;
}
