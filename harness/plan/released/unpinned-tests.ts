// What released versions added to a test, for the tests that have no pin. Pure.

import type { System } from '../../core/system.ts';
import type { TestVersion } from '../../facts/additions.ts';
import { costLimitsOf } from '../checks/cost-limits.ts';
import type { ResolvedConfig, TestConfig } from '../config/test-config.ts';

/**
 * The keys that 0.7.0 added overrun a cache that was sized for 0.6.0, so a test must show that it knows 0.7. They also fill a quota on
 * keys, whose refusals 0.7.0 did not count against a limit on failed calls. Bundled systems have neither problem.
 */
export function unpinnedVersionOf(
  { system, bin, raft, atMost }: TestConfig,
  { usesFieldOf07 }: Pick<System, 'usesFieldOf07'>,
): TestVersion {
  if (bin === undefined && typeof system === 'string') return '0.7';
  const knows07 = bin === undefined ? usesFieldOf07 : raft;
  const limitsFailures = atMost !== undefined && costLimitsOf(atMost).failed !== undefined;
  return knows07 === true && !limitsFailures ? '0.7' : '0.6';
}

const minTimeLimitMs = 15_000;

/** They left a test alone if it was short, chose the timing of its faults, or had thresholds that an outage would count against. */
export function hadNoFailover(config: ResolvedConfig): boolean {
  const { nemesisIntervalMs, shortestWaitMs, maxOutageMs, atMost, timeLimitMs } = config;
  const isTuned = (nemesisIntervalMs ?? shortestWaitMs ?? maxOutageMs ?? atMost) !== undefined;
  return isTuned || timeLimitMs < minTimeLimitMs;
}
