// Observes leadership claims inside the simulation. This needs no messages, so it does not affect the run.

import type { NodeName } from '../../harness/core/environment.ts';
import type { Machine } from './world/machine.ts';
import type { World } from './world/world.ts';

/** Reports the term of each new claim, and `undefined` when it ends, until the returned function is called. */
export function watchClaims(
  world: World,
  tell: (node: NodeName, term: number | undefined) => void,
): () => void {
  const reported = new Map<NodeName, number>();
  let isOver = false;
  const look = ({ name, watched }: Machine): void => {
    const raft = watched?.replica?.raft;
    const term = raft?.role === 'leader' ? raft.term : watched?.leadsIn;
    if (isOver || term === reported.get(name)) return;
    if (term === undefined) reported.delete(name);
    else reported.set(name, term);
    tell(name, term);
  };
  for (const machine of world.machines) {
    look(machine);
    machine.onEnd = () => look(machine);
  }
  world.observe(look);
  return () => {
    isOver = true;
  };
}
