// Which of a test's faults a storm takes over, and their calls. Pure.

import type { System } from '../../core/system.ts';
import { serverRoles } from '../../core/system-roles.ts';

/** By fault, the call that injects it, and its heal. */
export const stormCalls = {
  partition: ['start-partition', 'stop-partition'],
  pause: ['pause', 'resume'],
  kill: ['kill', 'start'],
  power: ['power-off', 'power-on'],
  reset: ['start-reset', 'stop-reset'],
  hold: ['hold', 'release-held'],
  clock: ['bump-clock', 'reset-clock'],
  delay: ['start-delay', 'stop-delay'],
  'slow-disk': ['slow-down-disk', 'speed-up-disk'],
  transfer: ['transfer-leader', 'settle-leader'],
  snapshot: ['take-snapshot', 'settle-snapshots'],
  membership: ['shrink', 'grow'],
} as const;

export type StormFault = keyof typeof stormCalls;

export const stopFaults = ['pause', 'kill', 'power'] as const;
export const slowdownFaults: readonly StormFault[] = ['delay', 'slow-disk'];

/** Those of the untargeted faults that a storm takes over. Only its own schedule knows when a node with `syncsLater` may lose power. */
export function faultsOfStorm(untargeted: readonly string[], syncsLater: boolean): readonly StormFault[] {
  const faults = untargeted.filter(
    (fault): fault is StormFault => Object.hasOwn(stormCalls, fault) && !(syncsLater && fault === 'power'),
  );
  if (faults.includes('partition')) return faults;
  // A storm skews clocks only while the leader is cut off.
  return stopFaults.some((fault) => faults.includes(fault))
    ? faults.filter((fault) => fault !== 'clock')
    : [];
}

export function maySyncLater(system: System): boolean {
  return serverRoles(system).some((role) => role.system.syncsLater === true);
}
