// Shows a fault one role of a system as if it were the whole cluster, so that leaders and majorities belong to the role.

import type { System, SystemRole } from '../../core/system.ts';
import { rolesOf } from '../../core/system-roles.ts';
import type { FaultContext } from '../fault-context.ts';

/** The roles that faults can hit; empty unless there are several. */
export function distinctRoles({
  system,
  environment,
}: Pick<FaultContext, 'system' | 'environment'>): readonly SystemRole[] {
  const roles = rolesOf(
    system,
    environment.nodes.map(({ name }) => name),
  );
  return roles.length > 1 ? roles : [];
}

/** Throws if there is no such role. */
export function withinRole(context: FaultContext, name: string): FaultContext {
  const role = context.system.roles?.find((each) => each.name === name);
  if (role === undefined) throw new Error(`no such role: ${name}`);
  const { environment } = context;
  return {
    ...context,
    system: role.system,
    environment: onlyNodes(environment, (node) => role.nodes.includes(node)),
  };
}

/** The context of the node's role. */
export function withinRoleOf(context: FaultContext, node: string): FaultContext {
  const role = context.system.roles?.find(({ nodes }) => nodes.includes(node));
  return role === undefined ? context : withinRole(context, role.name);
}

/** Nodes that have done their work and exited are no targets. */
export function withoutCompleted(
  environment: FaultContext['environment'],
  system: System,
): FaultContext['environment'] {
  return onlyNodes(environment, (node) => !system.hasCompleted(node));
}

export function withoutStandIns(context: FaultContext): FaultContext {
  const spared = context.system.roles?.flatMap(({ nodes, isStandIn }) => (isStandIn ? nodes : [])) ?? [];
  return { ...context, environment: onlyNodes(context.environment, (node) => !spared.includes(node)) };
}

export function onlyNodes(
  environment: FaultContext['environment'],
  isKept: (node: string) => boolean,
): FaultContext['environment'] {
  const nodes = environment.nodes.filter(({ name }) => isKept(name));
  if (nodes.length === environment.nodes.length) return environment;
  return {
    nodes,
    net: environment.net,
    likelyLeaders: async (among) => (await environment.likelyLeaders?.(among)) ?? [],
  };
}
