// The load of the parts for a store in which every node proposes.

import type { OpeningSearch } from './aims.ts';
import type { Script } from './parts.ts';

/** A round of Paxos takes milliseconds, so a fault meets one only if many are in progress. The next call on a key hides most damage. */
export function onManyKeys({ nodeNames }: OpeningSearch): Omit<Script, 'steps'> {
  return {
    workloads: ['register', 'kv'],
    concurrency: 20 * nodeNames.length,
    opTimeoutMs: 2_000,
    load: { rate: 300 },
    hasShortLivedKeys: true,
  };
}
