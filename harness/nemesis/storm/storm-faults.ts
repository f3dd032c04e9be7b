// Which of a test's faults a storm takes over. Pure.

import type { System } from '../../core/system.ts';
import { serverRoles } from '../../core/system-roles.ts';
import { strikingFaults } from './strikes.ts';

/** Those of the untargeted faults that a storm takes over. Only its own schedule knows when a node with `syncsLater` may lose power. */
export function faultsOfStorm(untargeted: readonly string[], syncsLater: boolean): readonly string[] {
  const strikes = untargeted.filter((f) => strikingFaults.includes(f) && !(syncsLater && f === 'power'));
  const others = ['delay', 'slow-disk', ...(strikes.includes('partition') ? ['reset'] : [])];
  return strikes.length === 0 ? [] : [...strikes, ...untargeted.filter((fault) => others.includes(fault))];
}

export function maySyncLater(system: System): boolean {
  return serverRoles(system).some((role) => role.system.syncsLater === true);
}
