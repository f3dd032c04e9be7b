// Settings that have no effect in a test. Scripts pass the same settings to different tests, so this is a warning; only a combination
// that can never lead to a verdict is rejected.

import { allWorkloads, smallestSize, type WorkloadSize } from '../../../workloads/registry.ts';
import { UsageError } from '../../core/errors.ts';
import { givenSettings, type TestConfig, withDefaults } from '../config/test-config.ts';
import { defaultFaultsOf } from '../faults/default-faults.ts';
import { formatDurationMs } from '../flags/duration.ts';
import type { TestTraits } from './scopes.ts';

/** One line for each setting that the test does not use. Without a plan, only for those that the config alone rules out. */
export function ignoredSettingWarnings(config: TestConfig, plan?: TestTraits['plan']): readonly string[] {
  const traits = { ...traitsOf(config), plan };
  return givenSettings(config).flatMap(
    ({ setting: { flag, usedBy, offValue = false, isUsedByEntry }, value }) => {
      if (value === offValue) return [];
      const entries = isUsedByEntry ? (value as readonly string[]) : [undefined];
      return entries.flatMap((entry) => {
        const reason = usedBy.map((scope) => scope.whyIgnored(traits, entry)).find((why) => why !== false);
        return reason === undefined
          ? []
          : `--${flag}${entry === undefined ? '' : ` ${entry}`} has no effect: ${reason}`;
      });
    },
  );
}

/** The parts of such a line; undefined for any other warning. */
export function ignoredFlagIn(
  warning: string,
): { readonly flag: string; readonly reason: string } | undefined {
  const [, flag, reason] = /^(--[\w-]+(?: [\w-]+)?) has no effect: (.*)/.exec(warning) ?? [];
  return flag === undefined || reason === undefined ? undefined : { flag, reason };
}

/** Throws UsageError for a warm-up that leaves no time for the faults. */
export function refuseEndlessWarmUp(config: TestConfig): void {
  const { warmUpMs, timeLimitMs, nemesis = defaultFaultsOf(config) } = withDefaults(config);
  if (warmUpMs === undefined || warmUpMs < timeLimitMs || nemesis.every((name) => name === 'none')) return;
  throw new UsageError(
    `--warm-up: ${formatDurationMs(warmUpMs)} leaves no time for faults; allowed: less than --time-limit ${formatDurationMs(timeLimitMs)}`,
  );
}

/** Observed rather than declared, so that a new workload cannot get it wrong. */
function usesOpsPerKey(make: (size: WorkloadSize) => unknown): boolean {
  let isUsed = false;
  make({
    ...smallestSize,
    get opsPerKey() {
      isUsed = true;
      return smallestSize.opsPerKey;
    },
  });
  return isUsed;
}

function traitsOf(config: TestConfig): TestTraits {
  const { environment, workload, bin, nemesis = defaultFaultsOf(config) } = withDefaults(config);
  const entry = allWorkloads.find(({ name }) => name === workload);
  const built = typeof workload === 'object' ? workload : entry?.make(smallestSize);
  return {
    environment: typeof environment === 'string' ? environment : environment.name,
    isCustomEnvironment: typeof environment === 'object',
    isMaelstrom: bin !== undefined,
    nemesis,
    keepsCluster: config.keep === true,
    workload: {
      name: entry?.name ?? built?.name,
      isPrebuilt: typeof workload === 'object',
      usesRegisters: entry && entry.object === 'register',
      replacesKeys: entry && usesOpsPerKey(entry.make),
      hasFinalReads: built && built.finalGenerator !== undefined,
    },
  };
}
