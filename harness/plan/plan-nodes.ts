// Decides the nodes of a test: from `--nodes`, or from the system's roles.

import { clientsName } from '../../cluster/built-in/simulator/world/network/virtual-network.ts';
import { UsageError } from '../core/errors.ts';
import { clientNodes, describeRoles, type Role, rolesAmong } from '../core/roles.ts';
import type { TestConfig } from './config/test-config.ts';
import { isOfRunningNodes } from './running-cluster.ts';

const defaultCount = 5;
/** The simulator has room for no more. */
const maxRoleNodes = 30;

/** Throws UsageError. */
export function planNodes(
  config: TestConfig,
  defaultNodes = defaultCount,
): { readonly nodes: readonly string[]; readonly roles: readonly Role[] | undefined } {
  const roles = rolesOf(config);
  if (roles === undefined)
    return { nodes: nodeNames(config.nodes ?? defaultNodes, config.bin !== undefined), roles };
  const nodes = roles.flatMap((role) => role.nodes);
  if (nodes.length > maxRoleNodes)
    throw new UsageError(`the system has ${nodes.length} nodes; allowed: up to ${maxRoleNodes}`);
  const reserved = nodes.find((name) => [clientsName, 'controller'].includes(name));
  if (reserved !== undefined)
    throw new UsageError(
      `a node cannot be named ${reserved}, which stands for Faultline's clients; rename it`,
    );
  return { nodes, roles };
}

/** With `likeMaelstrom`, names start at 0, as some Maelstrom nodes expect, and more nodes are allowed. */
function nodeNames(nodes: number | readonly string[], likeMaelstrom: boolean): readonly string[] {
  if (typeof nodes !== 'number') {
    // In evidence, this name stands for all clients.
    const bad = nodes.find((name) => !/^[A-Za-z0-9][A-Za-z0-9._-]{0,62}$/.test(name) || name === clientsName);
    if (bad !== undefined)
      throw new UsageError(
        `--nodes: "${bad}" is not a valid node name; use a number, or names such as n1,n2,n3`,
      );
    if (new Set(nodes).size !== nodes.length)
      throw new UsageError(`--nodes: a name occurs twice in ${nodes.join(',')}`);
  }
  const count = typeof nodes === 'number' ? nodes : nodes.length;
  const maxNodes = likeMaelstrom ? 50 : 15;
  if (!Number.isSafeInteger(count) || count < 1 || count > maxNodes)
    throw new UsageError(`--nodes: ${count} nodes; allowed: 1 to ${maxNodes}`);
  if (typeof nodes !== 'number') return nodes;
  return Array.from({ length: nodes }, (_, i) => `n${likeMaelstrom ? i : i + 1}`);
}

/** Undefined if the system has none. In a running cluster, only nodes that were found count. Throws UsageError. */
function rolesOf({ system, nodes, environment }: TestConfig): readonly Role[] | undefined {
  if (typeof system !== 'object' || system.roles === undefined) return undefined;
  const roles = system.roles.map(
    ({ name, nodes: its, clientNodes: served, isOneShot, isStandIn }): Role => ({
      name,
      nodes: its,
      clientNodes: served,
      ...(isOneShot && { isOneShot }),
      ...(isStandIn && { isStandIn }),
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
