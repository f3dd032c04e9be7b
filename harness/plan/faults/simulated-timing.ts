// The default timing of faults for a simulated store. It does not depend on the time limit, so a longer run extends a shorter one.

import type { TestPlan } from '../../controller/state/test-plan.ts';
import { adds, type PlannedAdditions } from '../../facts/additions.ts';
import { type TestConfig, withDefaults } from '../config/test-config.ts';

/** Enough for each kind of call to succeed before the first fault. */
const warmUpOperations = 40;
const [minWarmUpMs, maxWarmUpMs] = [1_000, 5_000];
const firstIntervalMs = 500;

/** Only a test that is too short for this warm-up gets another one: half of its time limit. */
export function simulatedWarmUpMs(config: TestConfig): number {
  const { warmUpMs, rate, timeLimitMs } = withDefaults(config);
  const wantedMs = Math.min(maxWarmUpMs, Math.max(minWarmUpMs, (1000 * warmUpOperations) / rate));
  return warmUpMs ?? Math.floor(Math.min(wantedMs, timeLimitMs / 2));
}

export function simulatedTiming(
  config: TestConfig,
  added: PlannedAdditions,
): Pick<TestPlan, 'warmUpMs'> & Partial<Pick<TestPlan, 'nemesisIntervalMs' | 'intervalGrows'>> {
  return {
    warmUpMs: simulatedWarmUpMs(config),
    ...(adds(added, 'growing-intervals') && { nemesisIntervalMs: firstIntervalMs, intervalGrows: true }),
  };
}
