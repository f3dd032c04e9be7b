// Observes leadership claims inside the simulation. This needs no messages, so it does not affect the run.

import type { NodeName } from '../../../harness/core/environment.ts';
import type { Machine } from './world/machine.ts';
import type { World } from './world/world.ts';

/** Reports the term of each new claim, and `undefined` when it ends, until the returned function is called. */
export function watchClaims(
  world: World,
  onClaim: (node: NodeName, term: number | undefined) => void,
): () => void {
  const reported = new Map<NodeName, number>();
  let isStopped = false;
  const check = ({ name, watched }: Machine): void => {
    const raft = watched?.replica?.raft;
    const term = raft?.role === 'leader' ? raft.term : watched?.leadsIn;
    if (isStopped || term === reported.get(name)) return;
    if (term === undefined) reported.delete(name);
    else reported.set(name, term);
    onClaim(name, term);
  };
  for (const machine of world.machines) {
    check(machine);
    machine.onEnd = () => check(machine);
  }
  world.observe(check);
  return () => {
    isStopped = true;
  };
}
