// A simulated node shares its process with the harness, so only a stack shows whose bug an error or an endless loop is.

import { mayBeBlamed } from './register-frames.ts';
import { withSourceLocations } from './source-locations.ts';

const nodeSource = /(cluster\/built-in\/(?:raft|server|state-machine|sharding)\/[\w/-]+\.ts):\d+/g;
const maxCallers = 3;

/** The signature of a node that loops for ever, or takes its process down. */
export const stoppedSimulation = 'a node stopped the simulation';

/** The innermost line of the built-in register's node in a stack, such as `cluster/built-in/raft/log.ts:12`. */
export function registerNodePlace(stack: string): string | undefined {
  return placesIn(stack)[0];
}

/** That line with its callers, since a loop is often caught in a function that it calls. */
export function registerNodeCalls(stack: string): string | undefined {
  const [place, ...callers] = placesIn(stack);
  return callers.length === 0 ? place : `${place} (called from ${callers.slice(0, maxCallers).join(', ')})`;
}

function placesIn(stack: string): readonly string[] {
  const frames = [...withSourceLocations(stack).matchAll(nodeSource)];
  return frames.filter(([, source = '']) => mayBeBlamed(source)).map(([place]) => place);
}
