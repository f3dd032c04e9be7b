// Shows a fault one role of a system as if it were the whole cluster, so that leaders and majorities are those of the role.

import { rolesAmong } from '../../../core/roles.ts';
import type { SystemRole } from '../../../core/system.ts';
import type { FaultContext } from '../fault-context.ts';

/** The roles that faults can hit; empty unless there are several. */
export function distinctRoles({ system, environment }: Pick<FaultContext, 'system' | 'environment'>): readonly SystemRole[] {
  const roles = rolesAmong(
    system.roles ?? [],
    environment.nodes.map(({ name }) => name),
  );
  return roles.length > 1 ? roles : [];
}

/** Throws if there is no such role. */
export function withinRole(context: FaultContext, name: string): FaultContext {
  const role = context.system.roles?.find((each) => each.name === name);
  if (role === undefined) throw new Error(`no such role: ${name}`);
  const { environment } = context;
  const nodes = environment.nodes.filter((node) => role.nodes.includes(node.name));
  // Traffic with other roles would suggest the wrong leader.
  const seen = nodes.length === environment.nodes.length ? environment : { nodes, net: environment.net };
  return { ...context, system: role.system, environment: seen };
}
