// Which nodes of a system speak Raft, and who says so. Pure.

import type { NodeName } from '../core/environment.ts';
import type { System, SystemRole } from '../core/system.ts';
import { rolesOf, roleTraitsOf } from '../core/system-roles.ts';
import type { PlanSummary } from './plan-summary.ts';

export type RaftClaim = Pick<PlanSummary, 'declaresRaft' | 'isKnownRaft'>;

/** The roles that declare Raft, or else all that may speak it. A single node has nobody to send a message to. */
export function raftRoles(system: System, nodes: readonly NodeName[]): readonly RaftRole[] {
  const roles = rolesOf(system, nodes).filter(
    (role) => role.nodes.length > 1 && !role.system.leaderless && !role.system.isNotRaft,
  );
  const declaring = roles.filter((role) => role.system.raft === true);
  const chosen = declaring.length > 0 ? declaring : roles;
  return chosen.map(({ name, system, nodes }) => ({
    system,
    nodes,
    ...(chosen.length > 1 && { group: name }),
  }));
}

export function raftClaimOf(system: System, nodes: readonly NodeName[]): RaftClaim {
  const roles = raftRoles(system, nodes);
  if (roles.some((role) => role.system.raft)) return { declaresRaft: true };
  return roles.some((role) => role.system.isKnownRaft) ? { isKnownRaft: true } : {};
}

/** Whether a breach of Raft's rules is a violation. */
export function isHeldToRaft({ declaresRaft, isKnownRaft }: RaftClaim): boolean {
  return declaresRaft === true || isKnownRaft === true;
}

/** Whether some role must keep Raft's rules, or serve with a majority. */
export function hasConsensusChecks(whole: System): boolean {
  const { raft, isKnownRaft, availableWithMajority } = roleTraitsOf(whole);
  return (
    [raft, isKnownRaft, availableWithMajority].includes(true) ||
    (whole.roles ?? []).some(({ system }) => hasConsensusChecks(system))
  );
}

/** The roles whose nodes may form a Raft cluster. */
export interface RaftRole extends Pick<SystemRole, 'system' | 'nodes'> {
  /** Set if several roles do. */
  readonly group?: string;
}

export const raftLogVariable = 'FAULTLINE_RAFT_LOG';
