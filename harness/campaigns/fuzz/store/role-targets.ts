// The targets that a campaign draws for each fault in a system with several roles. Pure.

import type { System, SystemRole } from '../../../core/system.ts';
import { faultTraits } from '../../../run/nemesis/registry.ts';
import { rolesForFault } from '../../../run/nemesis/roles/role-of-fault.ts';

/** Entries of `--nemesis` by fault, such as `pause:db`. An entry is repeated to make it more likely. */
export function roleTargets(
  system: System,
  faults: readonly string[],
): Readonly<Record<string, readonly string[]>> {
  const roles = (system.roles ?? []).filter(({ isOneShot }) => isOneShot !== true);
  return roles.length < 2
    ? {}
    : Object.fromEntries(faults.map((fault) => [fault, entriesOf(fault, system, roles)]));
}

function entriesOf(fault: string, system: System, roles: readonly SystemRole[]): readonly string[] {
  const traits = { ...faultTraits(fault), name: fault };
  if (traits.targets === 'versions') return [fault];
  const confined = rolesForFault(traits, system);
  if (confined !== undefined)
    return confined.length === 0 ? [fault] : confined.map(({ name }) => `${fault}:${name}`);
  const hitsLinks = traits.targets === 'links' || traits.targets === 'partitions';
  const aimed = roles.flatMap(({ name, nodes, mayComplete, system: own }) => {
    if (fault === 'power' && own.syncsLater === true) return [`${fault}:${name}`];
    if (own.leaders !== undefined && nodes.length > 1) return [`${fault}:${name}:leader`, `${fault}:${name}`];
    // Only the run itself sees which links carry traffic, and which nodes are jobs that have exited.
    return hitsLinks || mayComplete ? [] : [`${fault}:${name}`];
  });
  // Without a target, a fault moves between all roles.
  return [fault, ...aimed.flatMap((entry, i) => (i % 2 === 1 ? [entry, fault] : [entry]))];
}
