// The targets that a campaign draws for each fault in a system with several roles.

import type { System, SystemRole } from '../../../core/system.ts';
import { storageFaults } from '../../../facts/disk-faults.ts';
import { hitsOnlyLinks } from '../../../facts/fault-traits.ts';
import { mayHaveLeader } from '../../../nemesis/leaders/may-have-leader.ts';
import { faultTraits } from '../../../nemesis/registry.ts';
import { rolesForFault } from '../../../nemesis/roles/role-of-fault.ts';

type Targets = Readonly<Record<string, readonly string[]>>;

/** Fewer are only a PID file or a configuration. */
const minDiskCalls = 20;
const storageOdds = 4;

/** Entries of `--nemesis` by fault, such as `pause:db`. An entry is repeated to make it more likely. */
export function roleTargets(system: System, faults: readonly string[]): Targets {
  const roles = (system.roles ?? []).filter(({ isOneShot }) => isOneShot !== true);
  return roles.length < 2
    ? {}
    : Object.fromEntries(faults.map((fault) => [fault, entriesOf(fault, system, roles)]));
}

/** For a stateless service, a power loss is only a kill. So faults of the disk mostly hit the roles that were seen to store data. */
export function aimedAtStorage(
  targets: Targets,
  roles: readonly Pick<SystemRole, 'name' | 'nodes'>[],
  diskCalls: Readonly<Record<string, number>>,
): Targets {
  const storing = roles.filter(({ nodes }) => nodes.some((node) => (diskCalls[node] ?? 0) >= minDiskCalls));
  const weighted = (fault: string, entries: readonly string[]): readonly string[] => {
    // Targets that the user named take turns.
    if (!storageFaults.includes(fault) || !entries.includes(fault)) return entries;
    const aimed = entries.filter((entry) => storing.some(({ name }) => entry.split(':')[1] === name));
    const copies =
      aimed.length === 0 ? 0 : Math.floor((storageOdds * (entries.length - aimed.length)) / aimed.length);
    return [...entries, ...Array.from({ length: copies }, () => aimed).flat()];
  };
  return Object.fromEntries(
    Object.entries(targets).map(([fault, entries]) => [fault, weighted(fault, entries)]),
  );
}

function entriesOf(fault: string, system: System, roles: readonly SystemRole[]): readonly string[] {
  const traits = { ...faultTraits(fault, system), name: fault };
  if (traits.targets === 'versions') return [fault];
  const confined = rolesForFault(traits, system);
  if (confined !== undefined)
    return confined.length === 0 ? [fault] : confined.map(({ name }) => `${fault}:${name}`);
  const hitsLinks = hitsOnlyLinks(traits);
  const aimed = roles.flatMap(({ name, nodes, mayComplete, isStandIn, clientNodes, system: own }) => {
    if (isStandIn) return [];
    if (fault === 'power' && own.syncsLater === true) return [`${fault}:${name}`];
    if (mayHaveLeader({ system: own, clientNodes }) && nodes.length > 1)
      return [`${fault}:${name}:leader`, `${fault}:${name}`];
    // Only the run itself sees which links carry traffic, and which nodes are jobs that have exited.
    return hitsLinks || mayComplete ? [] : [`${fault}:${name}`];
  });
  // Without a target, a fault moves between all roles.
  return [fault, ...aimed.flatMap((entry, i) => (i % 2 === 1 ? [entry, fault] : [entry]))];
}
