// Tells the roles that may have a leader from the others. Pure.

import type { SystemRole } from '../../core/system.ts';

/** Fewer nodes make no quorum that survives a failure. */
const minQuorumNodes = 3;

/** Whether faults that name no role should look for a leader in this one. Two replicas of a service are seldom a quorum. */
export function mayHaveLeader({ system, clientNodes }: Pick<SystemRole, 'system' | 'clientNodes'>): boolean {
  return system.leaders !== undefined || (!system.leaderless && clientNodes.length >= minQuorumNodes);
}

/** Whether another node could take over from a leader that is cut off. */
export function canFailOver(role: {
  readonly system: Pick<SystemRole['system'], 'leaderless'>;
  readonly nodes: readonly unknown[];
}): boolean {
  return role.nodes.length >= minQuorumNodes && role.system.leaderless !== true;
}
