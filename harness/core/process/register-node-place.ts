// A simulated node shares its process with the harness, so only a stack shows whose bug an error or an endless loop is.

import { withSourceLocations } from './source-locations.ts';

const nodeSource = /cluster\/built-in\/(?:raft|server|state-machine|sharding)\/[\w/-]+\.ts:\d+/;

/** The innermost line of the built-in register's node in a stack, such as `cluster/built-in/raft/log.ts:12`. */
export function registerNodePlace(stack: string): string | undefined {
  return nodeSource.exec(withSourceLocations(stack))?.[0];
}
