// Clients that share locks. Some pause while holding one, as a process would for garbage collection or a suspended machine.
// A leased lock is then given to another client without the first holder noticing.

import type { Stream } from '../harness/core/random.ts';
import { type OpGenerator, pipe, type Thread } from '../harness/generator/generator.ts';
import { concurrentKeys } from '../harness/generator/keys.ts';
import { limit } from '../harness/generator/order.ts';
import { eachThread } from '../harness/generator/threads.ts';
import type { WorkloadSize } from './registry.ts';

/** Longer than a typical lease. */
const maxPauseNs = 6e9;
const share = 0.3;

/** How long a client is paused after it got a lock at this time, in nanoseconds. */
export type HolderPause = (thread: Thread, time: number) => number;

/** `client`: the calls of one client on a lock. After `calls` of all its clients, they continue with another lock. */
export function onLocks(
  { nodes, concurrency, stream }: WorkloadSize,
  calls: number,
  client: (pause: HolderPause) => OpGenerator,
): OpGenerator {
  // One client from each node, but never a single one: a lock without contention cannot fail.
  const clients = nodes > 1 && concurrency % nodes === 0 ? nodes : concurrency;
  return concurrentKeys({
    keys: (n) => `lock-${n + 1}`,
    threadsPerKey: clients,
    stream,
    plan(key, keyStream) {
      // If all clients share one lock at a time, every other lock in turn has no pauses.
      const isBrisk = clients === concurrency && /[13579]$/.test(key);
      return pipe(eachThread(client(isBrisk ? () => 0 : holderPause(keyStream, clients))), limit(calls));
    },
  });
}

/** The clients of every other lock are never paused, so that locks change hands all the time. `clients`: for each lock. */
function holderPause(stream: Stream, clients: number): HolderPause {
  return (thread, time) => {
    if (Math.floor(Number(thread) / clients) % 2 === 1) return 0;
    const random = stream.fork(time).source();
    return random.next() < share ? random.next() * maxPauseNs : 0;
  };
}
