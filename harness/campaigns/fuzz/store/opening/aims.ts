// The targets of the opening's faults, as far as the system and `--nemesis` allow them.

import type { Json } from '../../../../../checkers/json.ts';
import type { NodeName } from '../../../../core/environment.ts';
import type { Role } from '../../../../core/roles.ts';
import { splitTargets } from '../../../../nemesis/fault-targets.ts';
import { parseRoleTarget } from '../../../../nemesis/roles/role-target.ts';
import { allowsTarget } from '../draw-targets.ts';
import { faultOf, type StoreSearch } from '../search-space.ts';

/** The search, with the cluster that the opening runs on. */
export interface OpeningSearch extends StoreSearch {
  /** The first of the campaign's range. */
  readonly campaignSeed: number;
  readonly nodeNames: readonly NodeName[];
  readonly declaresRaft?: true;
  /** It is a bundled system whose Raft messages are checked, although faults do not aim by them. */
  readonly isKnownRaft?: true;
  /** It has `availableWithMajority`. */
  readonly declaresMajority?: boolean;
  readonly hasFixedPrimary?: boolean;
  readonly isLeaderless?: boolean;
  /** Empty if all nodes are alike. */
  readonly roles: readonly (Role & { readonly syncsLater?: boolean; readonly raft?: boolean })[];
}

export interface Aim {
  /** The entry of `--nemesis`. */
  readonly entry: string;
  /** The value of the call. */
  readonly value: Json;
}

/** Undefined if the campaign has no such target for the fault. */
type Aiming = (search: OpeningSearch, fault: string) => Aim | undefined;

/** Aims the first of these faults that can be aimed. */
export function firstAim(search: OpeningSearch, faults: readonly string[], aiming: Aiming): Aim | undefined {
  return faults.flatMap((fault) => (search.faults.includes(fault) && aiming(search, fault)) || [])[0];
}

/** Undefined if the campaign lacks the fault, or the user has named its targets. */
export function aimAt(search: OpeningSearch, fault: string, value: Json): Aim | undefined {
  const isFree = (search.targeted?.[fault] ?? [fault]).includes(fault);
  return isFree && search.faults.includes(fault) ? { entry: fault, value } : undefined;
}

function aimOf({ nodeNames, roles }: OpeningSearch, entry: string): Aim {
  const [value = 'one'] = splitTargets(entry, nodeNames, roles).targets[faultOf(entry)] ?? [];
  const { role, target = 'one' } = parseRoleTarget(value) ?? {};
  return { entry, value: role === undefined ? value : { role, target } };
}

export const atLeader: Aiming = (search, fault) => {
  const entries = search.targeted?.[fault] ?? (search.nodeNames.length > 1 ? [`${fault}:leader`] : []);
  const entry = entries.find((each) => each.endsWith(':leader'));
  return entry === undefined ? undefined : aimOf(search, entry);
};

/** Any one node, or the first target that the user named. */
export const atAnyNode: Aiming = (search, fault) => aimOf(search, search.targeted?.[fault]?.[0] ?? fault);

/** All nodes. Of a system with roles, those behind its services, since only they hold data. */
export const atAll: Aiming = (search, fault) => {
  if (search.roles.length < 2)
    return allowsTarget(search, `${fault}:all`) ? aimOf(search, `${fault}:all`) : undefined;
  const { backends = [], targeted } = search;
  const entries = targeted?.[fault] ?? [];
  if (entries.includes(`${fault}:all`)) return aimOf(search, `${fault}:all`);
  const nodes = search.roles
    .filter(({ name }) => backends.length === 0 || backends.includes(name))
    .filter(
      ({ name, syncsLater }) => entries.includes(`${fault}:${name}`) && !(syncsLater && fault === 'power'),
    )
    .flatMap((role) => role.nodes);
  return entries.includes(fault) && nodes.length > 0 ? { entry: fault, value: nodes } : undefined;
};

export function atRole(role: string): Aiming {
  return ({ targeted, roles }, fault) => {
    const entries = targeted?.[fault] ?? [];
    // A fault without a target reaches the links of any role, but its nodes only if the role is a target too.
    const entry = [`${fault}:${role}`, ...(fault === 'reset' ? [fault] : [])].find((each) =>
      entries.includes(each),
    );
    const isSingle = roles.some(({ name, nodes }) => name === role && nodes.length === 1);
    const target = isSingle || fault === 'power' ? 'one' : 'all';
    return entry === undefined ? undefined : { entry, value: { role, target } };
  };
}

export const atBackend: Aiming = (search, fault) =>
  (search.backends ?? []).flatMap((role) => atRole(role)(search, fault) ?? [])[0];

export const atFollower: Aiming = (search, fault) => {
  const [entry = fault] = search.targeted?.[fault] ?? [];
  const isAllowed = entry === fault || search.roles.some(({ name }) => entry === `${fault}:${name}`);
  return isAllowed && search.nodeNames.length >= 3 ? { entry, value: 'follower' } : undefined;
};
