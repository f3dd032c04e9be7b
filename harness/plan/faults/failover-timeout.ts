// Whether a test's cluster can fail over, and how long its first failover may take.

import { actions } from '../../../checkers/actions/steps.ts';
import { type TestPlan } from '../../controller/state/test-plan.ts';
import { rolesOf } from '../../core/system-roles.ts';
import { majorityWaitMs } from '../../nemesis/await-write.ts';
import type { FaultTargets } from '../../nemesis/fault-targets.ts';
import { canFailOver, mayHaveLeader } from '../../nemesis/leaders/may-have-leader.ts';
import type { ResolvedConfig } from '../config/test-config.ts';

type Cluster = Pick<TestPlan, 'system' | 'faults'> & { readonly nodes: readonly string[] };

/** By default, a failover may take as long as any healthy majority may take to serve. */
export function failoverTimeoutOf({ failoverTimeoutMs, recoveryTimeoutMs }: ResolvedConfig): number {
  return failoverTimeoutMs ?? majorityWaitMs(recoveryTimeoutMs);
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
