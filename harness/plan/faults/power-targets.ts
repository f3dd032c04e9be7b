// How power loss applies to nodes that acknowledge writes before they sync them. Pure.

import type { Json } from '../../../checkers/json.ts';
import type { System } from '../../core/system.ts';
import { serverRoles } from '../../core/system-roles.ts';
import { parseRoleTarget } from '../../nemesis/roles/role-target.ts';

/** The roles with `syncsLater` that these targets can hit. */
function unsyncedRoles(system: System, targets: readonly Json[] = ['all']): readonly string[] {
  const canHit = (target: Json, role: string): boolean => {
    const nodes = system.roles?.find(({ name }) => name === role)?.nodes;
    if (Array.isArray(target)) return nodes?.some((node) => target.includes(node)) ?? true;
    return (parseRoleTarget(target)?.role ?? role) === role;
  };
  return serverRoles(system)
    .filter((role) => role.system.syncsLater === true && targets.some((each) => canHit(each, role.name)))
    .map(({ name }) => name);
}

/** Faultline chooses which nodes of such a role lose power, so a target may name the role, but not nodes within it. */
export function whyNoPowerTarget(system: System, targets: readonly Json[] = []): string | undefined {
  const choosesNodes = (target: Json): boolean =>
    typeof target === 'string'
      ? serverRoles(system).length === 1
      : Array.isArray(target) || parseRoleTarget(target)?.target !== undefined;
  const [role] = unsyncedRoles(system, targets.filter(choosesNodes));
  if (role === undefined) return undefined;
  const advice = system.roles === undefined ? '' : `; use power:${role}`;
  return `power takes no target for ${role}, which acknowledges writes before it syncs them: only one minority may lose data${advice}`;
}
