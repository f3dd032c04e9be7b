// Decides in which role a fault acts, if it needs a quorum or something that only some roles have. Pure.

import type { Json } from '../../../checkers/json.ts';
import type { System, SystemRole } from '../../core/system.ts';
import { anySystem, type FaultTraits, hitsOnlyLinks } from '../../facts/fault-traits.ts';
import { parseRoleTarget } from './role-target.ts';

export interface NamedTraits extends FaultTraits {
  readonly name: string;
}

/** The roles in which the fault makes sense; undefined if it acts on the whole system. */
export function rolesForFault(fault: NamedTraits, system: System): readonly SystemRole[] | undefined {
  const { name, minNodes, whyUnsupported } = fault;
  const isOwn = system.faults[name] !== undefined;
  const needsQuorum = minNodes > 2;
  const roles = system.roles?.filter(
    ({ isOneShot, isStandIn }) => !isOneShot && (!isStandIn || hitsOnlyLinks(fault)),
  );
  if (roles === undefined || (whyUnsupported === anySystem && !needsQuorum && !isOwn)) return undefined;
  // Three application servers are not replicas of each other. Only a leader shows that a role is replicated.
  const isReplicated = (role: SystemRole) =>
    roles.length === 1 || role.system.leaders !== undefined || role.system.raft === true;
  return roles.filter(
    (role) =>
      role.nodes.length >= minNodes &&
      whyUnsupported(role.system) === undefined &&
      (!needsQuorum || isReplicated(role)) &&
      (!isOwn || role.system.faults[name] !== undefined),
  );
}

/** The role that all of the targets belong to, by default the first; undefined if there is none. */
export function roleOfTargets(
  roles: readonly SystemRole[],
  targets: readonly Json[] = [],
): SystemRole | undefined {
  const belongs = (target: Json, { name, nodes }: SystemRole): boolean =>
    Array.isArray(target)
      ? target.every((node) => nodes.includes(node as string))
      : (parseRoleTarget(target)?.role ?? name) === name;
  return roles.find((role) => targets.every((target) => belongs(target, role)));
}

/** Why no single role can have the fault with these targets, as a clause that follows its name; undefined if one can. */
export function whyNoRole(fault: NamedTraits, system: System, targets?: readonly Json[]): string | undefined {
  const roles = rolesForFault(fault, system);
  if (roles === undefined) return fault.whyUnsupported(system);
  if (fault.targets === 'versions' && roles.length > 0) return undefined;
  if (roleOfTargets(roles, targets) !== undefined) return undefined;
  if (roles.length > 0)
    return `acts within one role, which must be ${roles.map(({ name }) => name).join(' or ')}`;
  const reasons = (system.roles ?? []).map((role) => fault.whyUnsupported(role.system));
  if (!reasons.includes(undefined)) return reasons[0];
  const leader = fault.minNodes > 2 ? ' and a leads function' : '';
  return `needs a role with at least ${fault.minNodes} nodes${leader}, and ${system.name} has none`;
}
