// Whether a test's cluster can fail over, and how long its first failover may take.

import { actions } from '../../../checkers/actions/steps.ts';
import { type TestPlan } from '../../controller/state/test-plan.ts';
import { rolesOf } from '../../core/system-roles.ts';
import type { FaultTargets } from '../../nemesis/fault-targets.ts';
import { canFailOver, mayHaveLeader } from '../../nemesis/leaders/may-have-leader.ts';
import type { ResolvedConfig } from '../config/test-config.ts';

type Cluster = Pick<TestPlan, 'system' | 'faults'> & { readonly nodes: readonly string[] };

/** Some stores take up to 15 seconds to notice that their leader is gone. */
const maxDefaultMs = 20_000;

/** A fixed primary always uses up the wait, so by default it is no longer than the test. */
export function failoverTimeoutOf({ failoverTimeoutMs, timeLimitMs }: ResolvedConfig): number {
  return failoverTimeoutMs ?? Math.min(maxDefaultMs, timeLimitMs);
}

/** A target that names a role may include its leader. */
export function canIsolateLeader({ system, faults, nodes }: Cluster, targets: FaultTargets): boolean {
  const allowsLeader = system.roles !== undefined || (targets['partition']?.includes('leader') ?? true);
  return faults.includes('partition') && allowsLeader && rolesOf(system, nodes).some(canFailOver);
}

/** Whether the test has partitions and writes, and nodes of which one could take over from another. */
export function canShowFailover({
  system,
  workload,
  faults,
  nodes,
}: Cluster & Pick<TestPlan, 'workload'>): boolean {
  if (!faults.includes('partition') || workload.progressCalls === undefined || workload.name === actions)
    return false;
  return rolesOf(system, nodes).some((role) => mayHaveLeader(role) && canFailOver(role));
}
