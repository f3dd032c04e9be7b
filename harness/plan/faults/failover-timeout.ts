// Decides whether a test begins its faults with a failover, and how long that may take.

import { actions } from '../../../checkers/actions/steps.ts';
import { rolesOf } from '../../core/system-roles.ts';
import { canFailOver, mayHaveLeader } from '../../run/leaders/may-have-leader.ts';
import { type TestPlan } from '../../run/test-plan.ts';
import type { ResolvedConfig } from '../config/test-config.ts';

/** Some stores take up to 15 seconds to notice that their leader is gone. A fixed primary always uses up the wait, so it is no longer than the test. */
const maxDefaultMs = 20_000;
const minTimeLimitMs = 15_000;

/**
 * By default, it changes no test whose user chose the timing of faults, wants a short run, or set thresholds that a long outage
 * would count against. A service with actions seldom has a leader, and the built-in register's seeds give the same runs in every
 * version.
 */
export function failoverTimeoutOf(config: ResolvedConfig, isBuiltIn: boolean): number {
  const { nemesisIntervalMs, shortestWaitMs, maxOutageMs, timeLimitMs, atMost, workload } = config;
  const isTuned = (nemesisIntervalMs ?? shortestWaitMs ?? maxOutageMs ?? atMost) !== undefined;
  const isScripted = (config.faultCalls ?? config.faults) !== undefined;
  const isLeftAlone = isTuned || isScripted || workload === actions || isBuiltIn;
  return config.failoverTimeoutMs ?? (isLeftAlone ? 0 : defaultFailoverTimeoutMs(timeLimitMs));
}

export function defaultFailoverTimeoutMs(timeLimitMs: number): number {
  return timeLimitMs < minTimeLimitMs ? 0 : Math.min(maxDefaultMs, timeLimitMs);
}

/** Whether the test has partitions and writes, and nodes of which one could take over from another. */
export function canShowFailover(
  test: Pick<TestPlan, 'system' | 'workload' | 'faults'> & { readonly nodes: readonly string[] },
): boolean {
  const { system, workload, faults, nodes } = test;
  if (!faults.includes('partition') || workload.progressCalls === undefined || workload.name === actions)
    return false;
  return rolesOf(system, nodes).some((role) => mayHaveLeader(role) && canFailOver(role));
}
