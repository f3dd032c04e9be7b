// Advice on container restrictions that can make two runs of the same seed differ.

import type { SimulationFacts } from '../../environments/simulator/launch.ts';

/** A sentence without its final period; undefined if nothing is missing. */
export function containerAdvice({
  fixedAddresses,
  fixedProcessNumbers,
}: SimulationFacts): string | undefined {
  if (fixedAddresses === false)
    return 'This container randomizes memory addresses; add --security-opt seccomp=unconfined';
  if (fixedProcessNumbers !== false) return undefined;
  const right = process.getuid?.() === 0 ? '--cap-add SYS_ADMIN' : '--security-opt systempaths=unconfined';
  return `Without namespaces, processes get different PIDs in each run; in a container, add ${right} --security-opt apparmor=unconfined`;
}
