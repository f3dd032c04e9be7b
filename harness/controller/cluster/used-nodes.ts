// Works out which nodes a node uses, from the system's declarations and from the traffic that the environment has seen.

import type { Link, NodeName } from '../../core/environment.ts';
import type { Role } from '../../core/roles.ts';

export interface Topology {
  readonly roles: readonly Role[];
  readonly dependenciesOf: (node: NodeName) => readonly NodeName[];
  /** Absent if the environment cannot see traffic. */
  readonly traffic: readonly Link[] | undefined;
}

/** Directly or through others. */
export function usedNodes(user: NodeName, { roles, dependenciesOf, traffic }: Topology): readonly NodeName[] {
  const closure = (start: NodeName, next: (node: NodeName) => readonly NodeName[]): ReadonlySet<NodeName> => {
    const reached = new Set([start]);
    for (const node of reached) for (const other of next(node)) reached.add(other);
    return reached;
  };
  const roleOf = (node: NodeName) => roles.find(({ nodes }) => nodes.includes(node));
  // Traffic has no direction. A node does not use those that depend on it, nor a front server that merely talks to its services.
  const isCaller = (peer: NodeName, node: NodeName): boolean =>
    closure(peer, dependenciesOf).has(node) ||
    (roleOf(peer) !== roleOf(node) &&
      roleOf(peer)?.clientNodes.includes(peer) === true &&
      roleOf(node)?.clientNodes.length === 0);
  const peersOf = (node: NodeName): readonly NodeName[] =>
    traffic === undefined || roles.length === 1
      ? (roleOf(node)?.nodes ?? [])
      : traffic.filter(({ from, to }) => from === node && !isCaller(to, node)).map(({ to }) => to);
  return [...closure(user, (node) => [...dependenciesOf(node), ...peersOf(node)])].filter(
    (node) => node !== user,
  );
}
