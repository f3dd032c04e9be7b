// Chooses links between the roles of a system, by the traffic that they carry.

import type { Grudge, Link, NodeName } from '../../core/environment.ts';
import type { Random } from '../../core/random.ts';
import type { Role } from '../../core/roles.ts';
import type { FaultContext } from '../fault-context.ts';
import type { Injection } from '../fault-schedule.ts';
import { components, mergeGrudges, refuses, withoutMajority } from '../network/grudges.ts';
import type { PlannedPartition } from '../network/partition-shapes.ts';
import { distinctRoles } from './role-context.ts';
import { twoRoles } from './role-target.ts';

export type Groups = (readonly NodeName[])[];

/** About as likely as all targets within roles together. */
const twoRolesWeight = 10;

/** The injection on the links between two roles, if the system has several. */
export function twoRoleInjections(context: FaultContext, f: string): readonly Injection[] {
  return distinctRoles(context).length === 0
    ? []
    : [{ call: { f, value: twoRoles }, weight: twoRolesWeight }];
}

/** The nodes of two roles that talk to each other, if any do. */
export function chooseTwoRoles(context: FaultContext, random: Random): Groups {
  const roles = distinctRoles(context);
  const pairs = roles.flatMap((one, i) =>
    roles.slice(i + 1).map((other) => [one.nodes, other.nodes] as const),
  );
  const inUse = context.environment.net.linksInUse?.() ?? [];
  const reached = context.run.reachedNodes();
  const talking = pairs.filter(
    ([one, other]) =>
      carriesTraffic(inUse, one, other) && one.some((node) => reached?.includes(node) ?? true),
  );
  return pairs.length === 0 ? [] : [...random.pick(talking.length > 0 ? talking : pairs)];
}

/** The nodes that do not hear a majority of their role. */
export function withoutQuorum(context: FaultContext, grudge: Grudge): readonly NodeName[] {
  const roles = distinctRoles(context);
  const groups =
    roles.length > 0 ? roles.map(({ nodes }) => nodes) : [context.environment.nodes.map(({ name }) => name)];
  return groups.flatMap((nodes) => withoutMajority(grudge, nodes));
}

/**
 * Extends a partition of one role to the others. Nodes without a majority lose a random subset of the other roles, so that a
 * deposed leader may lose its coordinator and keep its proxy. If the role's nodes do not talk to each other, one of them loses all.
 */
export function extendToOtherRoles(
  context: FaultContext,
  role: Role,
  { grudge, isolated: chosen }: PlannedPartition,
  random: Random,
): Grudge {
  const others = distinctRoles(context).filter(({ name }) => name !== role.name);
  const inUse = context.environment.net.linksInUse?.();
  const isReplicated =
    role.nodes.length > 1 && (inUse === undefined || carriesTraffic(inUse, role.nodes, role.nodes));
  const outvoted = withoutMajority(grudge, role.nodes);
  // In an even split, neither side has a majority, and only one of them loses the other roles.
  const center = chosen ?? random.pick(role.nodes);
  const minority =
    outvoted.length < role.nodes.length
      ? outvoted
      : role.nodes.filter((node) => !refuses(grudge, center, node));
  const isolated = isReplicated ? minority : [random.pick(minority.length > 0 ? minority : role.nodes)];
  const lost = others.filter(() => !isReplicated || random.next() < 0.5).flatMap(({ nodes }) => nodes);
  return mergeGrudges(isReplicated ? grudge : new Map(), components([isolated, lost]));
}

function carriesTraffic(
  inUse: readonly Link[],
  one: readonly NodeName[],
  other: readonly NodeName[],
): boolean {
  return inUse.some(
    ({ from, to }) =>
      (one.includes(from) && other.includes(to)) || (one.includes(to) && other.includes(from)),
  );
}
