// Assigns generators to threads.

import { UsageError } from '../core/errors.ts';
import { type Context, type OpGenerator, pending, type Thread, type Wrapper, wrapper } from './generator.ts';
import { type Parallel, soonest } from './soonest.ts';
import { byThreads, ThreadPool } from './thread-pool.ts';

/** Runs on the wanted threads only, and receives only their events. */
export function onThreads(wanted: (thread: Thread) => boolean): Wrapper {
  const poolIn = byThreads((threads) => new ThreadPool(threads.filter(wanted)));
  // The state caches the inner generator's wake-up time. Until then, only an event on these threads can produce a call.
  return wrapper(-Infinity, {
    next(self, context) {
      if (context.time < self.state) return pending(self, self.state);
      const next = self.inner.next(poolIn(context).within(context));
      if (next.kind !== 'pending' || next.until === undefined) return self.pass(next);
      return pending(self.around(next.rest, next.until), next.until);
    },
    update(self, context, event) {
      const pool = poolIn(context);
      if (!pool.has(context.threadOf(event.process))) return self;
      return self.around(self.inner.update(pool.within(context), event), -Infinity);
    },
  });
}

export const onClients: Wrapper = onThreads((thread) => thread !== 'nemesis');

export const onNemesis: Wrapper = onThreads((thread) => thread === 'nemesis');

/** Runs a separate copy of the generator on each thread. Exhausted when all copies are. */
export function eachThread(generator: OpGenerator): OpGenerator {
  return inPools(undefined, {
    poolsIn: byThreads((threads) => threads.map((thread) => new ThreadPool([thread]))),
    generatorsIn: ({ threads }) => threads.map(() => generator),
    orderIn: freeFirst,
  });
}

/** Indexes in `context.threads`: first the free threads in their order, then the others, whose copies may be exhausted. */
function* freeFirst(context: Context): Iterable<number> {
  for (const thread of context.free) yield context.threads.indexOf(thread);
  for (const [index, thread] of context.threads.entries()) if (!context.free.includes(thread)) yield index;
}

/**
 * Gives each generator a number of threads, and the last one the remaining threads:
 * `reserve([[5, reads], [3, writes]], cas)`. Throws UsageError if there are too few threads.
 */
export function reserve(
  reserved: readonly (readonly [count: number, plan: OpGenerator])[],
  others: OpGenerator,
): OpGenerator {
  const generators = [...reserved.map(([, generator]) => generator), others];
  const counts = reserved.map(([count]) => count);
  return inPools(generators, {
    poolsIn: byThreads((threads) => divide(threads, counts).map((pool) => new ThreadPool(pool))),
    generatorsIn: () => generators,
    orderIn: () => generators.keys(),
  });
}

function divide(threads: readonly Thread[], counts: readonly number[]): readonly (readonly Thread[])[] {
  const total = counts.reduce((sum, count) => sum + count, 0);
  if (threads.length < total) {
    throw new UsageError(
      `reserve: ${total} threads are reserved (${counts.join(' + ')}), but only ${threads.length} exist`,
    );
  }
  let taken = 0;
  const reserved = counts.map((count) => {
    taken += count;
    return threads.slice(taken - count, taken);
  });
  return [...reserved, threads.slice(total)];
}

interface Pools {
  readonly poolsIn: (context: Context) => readonly ThreadPool[];
  /** The generator of each pool, at the beginning. */
  readonly generatorsIn: (context: Context) => Parallel;
  readonly orderIn: (context: Context) => Iterable<number>;
}

/** Runs each generator on its own pool of threads. */
function inPools(current: Parallel | undefined, parts: Pools): OpGenerator {
  const self: OpGenerator = {
    next(context) {
      const pools = parts.poolsIn(context);
      return soonest({
        context,
        generators: [...(current ?? parts.generatorsIn(context))],
        order: parts.orderIn(context),
        ask: (generator, index) => generator.next(pools[index]?.within(context) ?? context),
        self,
        rebuild: (after) => inPools(after, parts),
      });
    },
    update(context, event) {
      const pools = parts.poolsIn(context);
      const thread = context.threadOf(event.process);
      const index = pools.findIndex((pool) => pool.has(thread));
      const generators = current ?? parts.generatorsIn(context);
      const generator = generators[index]?.update(pools[index]?.within(context) ?? context, event);
      if (generator === undefined || generator === generators[index]) return self;
      return inPools(generators.with(index, generator), parts);
    },
  };
  return self;
}
