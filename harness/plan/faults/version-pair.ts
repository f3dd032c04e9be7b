// The versions between which a run moves its nodes.

import type { Json } from '../../../checkers/json.ts';
import { UsageError } from '../../core/errors.ts';
import { allowedInstead } from '../../core/nearest-word.ts';
import type { System } from '../../core/system.ts';
import { serverRoles } from '../../core/system-roles.ts';
import { parseVersionPair, type Upgrade, upgradeEntry, type VersionPair } from '../../facts/version-pair.ts';
import { parseRoleTarget } from '../../nemesis/roles/role-target.ts';

interface VersionedRole {
  readonly name: string;
  readonly versions: readonly string[];
}

/**
 * By default, each role moves from its second-newest version to its newest. Throws UsageError for versions that the system
 * does not have.
 */
export function versionPair(system: System, requested: readonly Json[] = []): Upgrade {
  const roles = upgradableRoles(system);
  const pairs =
    requested.length === 0 ? roles.map(newestPair) : requested.flatMap((each) => requestedPairs(each, roles));
  const hasOneRole = (system.roles?.length ?? 1) === 1;
  if (new Set(pairs.map(({ role }) => role)).size < pairs.length)
    throw new UsageError(
      `--nemesis: upgrade is given with several version pairs; a test takes only one${hasOneRole ? '' : ' per role'}`,
    );
  const { from, to } = pairs[0] as VersionPair;
  return hasOneRole ? { from, to } : { from, to, roles: pairs };
}

/** Each version of a role with each newer one. Throws UsageError if there is only one. */
export function versionPairs(system: System): readonly VersionPair[] {
  const pairs = upgradableRoles(system).flatMap(({ versions }) =>
    versions.flatMap((from, i) => versions.slice(i + 1).map((to) => ({ from, to }))),
  );
  return [...new Map(pairs.map((pair) => [upgradeEntry(pair), pair])).values()];
}

function upgradableRoles(system: System): readonly VersionedRole[] {
  const roles = serverRoles(system).map((role) => ({
    name: role.name,
    versions: role.system.releases?.versions ?? [],
  }));
  const maxCount = Math.max(...roles.map(({ versions }) => versions.length));
  if (maxCount >= 2) return roles.filter(({ versions }) => versions.length >= 2);
  throw new UsageError(
    `--nemesis: upgrade needs two versions, but ${system.name} has ${maxCount}; list them in the adapter: versions: ['1.4', '1.5']`,
  );
}

function newestPair({ name, versions }: VersionedRole): VersionPair {
  const [from = '', to = ''] = versions.slice(-2);
  return { role: name, from, to };
}

/** The target is a role, a pair for every role that has both versions, or a role with a pair. */
function requestedPairs(target: Json, roles: readonly VersionedRole[]): readonly VersionPair[] {
  const pair = parseVersionPair(target);
  if (pair === undefined) {
    const name = parseRoleTarget(target)?.role;
    const role = roles.find((each) => each.name === name);
    if (role !== undefined) return [newestPair(role)];
    throw new UsageError(
      `--nemesis: upgrade needs two versions of ${name}; list them in that role's versions`,
    );
  }
  // A version may be an image such as db:15, which looks like a role with a version.
  const isVersion = roles.some(({ versions }) => versions.includes(pair.from) && versions.includes(pair.to));
  const named = isVersion ? undefined : roles.find(({ name }) => pair.from.startsWith(`${name}:`));
  if (named === undefined || named.versions.includes(pair.from)) return pairsFor(pair, roles);
  return pairsFor({ ...pair, from: pair.from.slice(named.name.length + 1) }, [named]);
}

function pairsFor({ from, to }: VersionPair, roles: readonly VersionedRole[]): readonly VersionPair[] {
  const known = [...new Set(roles.flatMap(({ versions }) => versions))];
  const unknown = [from, to].find((version) => !known.includes(version));
  const subject = roles.length === 1 ? `${roles[0]?.name} has no` : 'no role has the';
  if (unknown !== undefined)
    throw new UsageError(`--nemesis: ${subject} version '${unknown}'; ${allowedInstead(unknown, known)}`);
  if (from === to) throw new UsageError(`--nemesis: upgrade:${from}..${to} has the same version twice`);
  const matching = roles.filter(({ versions }) => versions.includes(from) && versions.includes(to));
  if (matching.length > 0) return matching.map(({ name }) => ({ role: name, from, to }));
  throw new UsageError(`--nemesis: the versions '${from}' and '${to}' belong to different roles`);
}
