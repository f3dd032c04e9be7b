// How a system's roles decide the nodes of a test.

import { UsageError } from '../core/errors.ts';
import { clientNodes, describeRoles, type Role, rolesAmong } from '../core/roles.ts';
import type { TestConfig } from './config/test-config.ts';
import { isOfRunningNodes } from './running-cluster.ts';

/** Undefined if the system has none. In a running cluster, only nodes that were found count. Throws UsageError. */
export function rolesOf({ system, nodes, environment }: TestConfig): readonly Role[] | undefined {
  if (typeof system !== 'object' || system.roles === undefined) return undefined;
  const roles = system.roles.map(
    ({ name, nodes: its, clientNodes: served, isOneShot }): Role => ({
      name,
      nodes: its,
      clientNodes: served,
      ...(isOneShot && { isOneShot }),
    }),
  );
  const names = roles.flatMap((role) => role.nodes);
  const isRunning =
    typeof environment === 'object' ? environment.attached !== undefined : isOfRunningNodes(environment);
  if (isRunning && typeof nodes === 'object') {
    const unknown = nodes.find((node) => !names.includes(node));
    const found = rolesAmong(roles, nodes);
    if (unknown !== undefined)
      throw new UsageError(
        `${unknown} is running, but has no role in ${system.name}: ${describeRoles(roles)}; choose the nodes with --nodes`,
      );
    if (clientNodes({ nodes, roles: found }).length === 0)
      throw new UsageError(
        `none of the running nodes (${nodes.join(', ')}) serves clients: ${describeRoles(roles)}`,
      );
    return found;
  }
  // Saved runs and findings list their nodes.
  const isSame =
    typeof nodes === 'object'
      ? nodes.toSorted().join() === names.toSorted().join()
      : (nodes ?? names.length) === names.length;
  if (isSame) return roles;
  throw new UsageError(
    `--nodes: the roles of ${system.name} decide its nodes: ${describeRoles(roles)}; change their counts instead`,
  );
}
