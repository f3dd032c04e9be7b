// Whether a test has storms, and which of its faults they take over. Pure.

import type { System } from '../../core/system.ts';
import { serverRoles } from '../../core/system-roles.ts';
import { stormFault } from '../../facts/storm-conditions.ts';
import { strikingFaults } from './strikes.ts';

/** Those of the untargeted faults that a storm takes over. Only its own schedule knows when a node with `syncsLater` may lose power. */
export function faultsOfStorm(untargeted: readonly string[], syncsLater: boolean): readonly string[] {
  const strikes = untargeted.filter((f) => strikingFaults.includes(f) && !(syncsLater && f === 'power'));
  const others = ['delay', 'slow-disk', ...(strikes.includes('partition') ? ['reset'] : [])];
  return strikes.length === 0 ? [] : [...strikes, ...untargeted.filter((fault) => others.includes(fault))];
}

/** Adapters for versions up to 0.7.0 could give this name to a fault of their own, which then takes its place. */
export function hasStorm(faults: readonly string[], system: Pick<System, 'faults'>): boolean {
  return faults.includes(stormFault) && system.faults[stormFault] === undefined;
}

export function maySyncLater(system: System): boolean {
  return serverRoles(system).some((role) => role.system.syncsLater === true);
}
