// What released versions added to a test, for the tests that have no pin. Pure.

import type { System } from '../../core/system.ts';
import type { TestVersion } from '../../run/additions.ts';
import type { ResolvedConfig, TestConfig } from '../config/test-config.ts';

/** The keys that 0.7.0 added overrun a cache that was sized for 0.6.0, so a test must show that it knows 0.7. Bundled systems do. */
export function unpinnedVersionOf(
  { system, bin, raft }: TestConfig,
  { usesFieldOf07 }: Pick<System, 'usesFieldOf07'>,
): TestVersion {
  const knows07 = bin === undefined ? typeof system === 'string' || usesFieldOf07 : raft;
  return knows07 === true ? '0.7' : '0.6';
}

const minTimeLimitMs = 15_000;

/** They left a test alone if it was short, chose the timing of its faults, or had thresholds that an outage would count against. */
export function hadNoFailover(config: ResolvedConfig): boolean {
  const { nemesisIntervalMs, shortestWaitMs, maxOutageMs, atMost, timeLimitMs } = config;
  const isTuned = (nemesisIntervalMs ?? shortestWaitMs ?? maxOutageMs ?? atMost) !== undefined;
  return isTuned || timeLimitMs < minTimeLimitMs;
}
