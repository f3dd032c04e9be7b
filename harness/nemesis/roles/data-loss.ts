// Confines a fault that destroys replicated data to one minority of each role. Pure.

import type { Random } from '../../core/random.ts';
import type { Role } from '../../core/roles.ts';
import type { FaultContext } from '../fault-context.ts';
import { chooseTargets, type Targets } from '../targets.ts';

/** Every fault makes the same choices from it, so that the same minority loses data throughout a run. */
export function dataLossRandom({ stream }: FaultContext): Random {
  return stream.fork('nemesis/data loss').source();
}

/** Replaces the targets in each of these roles with nodes of the minority that may lose data. */
export function spareMajorities(context: FaultContext, chosen: Targets, roles: readonly Role[]): Targets {
  return roles.reduce((targets, role) => {
    const minority = chooseTargets('minority', role.nodes, [], dataLossRandom(context)).nodes;
    const hit = targets.nodes.filter((node) => role.nodes.includes(node));
    if (hit.every((node) => minority.includes(node))) return targets;
    return {
      nodes: [...targets.nodes.filter((node) => !hit.includes(node)), ...minority.slice(0, hit.length)],
      note: `a majority of ${role.name} must keep its data`,
    };
  }, chosen);
}
