// Tests many keys concurrently, each on a few threads for a limited time, like jepsen.independent. Histories are checked
// per key, and many short histories are far cheaper to check than one long one.

import { UsageError } from '../core/errors.ts';
import type { Stream } from '../core/random.ts';
import { type Context, exhausted, type Next, type OpGenerator, type Thread } from './generator.ts';
import { map } from './map-calls.ts';
import { type Parallel, soonest } from './soonest.ts';
import { byThreads, ThreadPool } from './thread-pool.ts';

interface ConcurrentKeys {
  /** The n-th key; undefined if there are no more. */
  readonly keys: (n: number) => string | undefined;
  readonly threadsPerKey: number;
  /** The calls on one key, without the key, which is added to each. The stream belongs to this key. */
  readonly plan: (key: string, stream: Stream) => OpGenerator;
  readonly stream: Stream;
}

/**
 * Divides the client threads into groups. Each group works on one key and takes the next key when the generator of its key is
 * exhausted. Throws UsageError if the number of client threads is not a multiple of `threadsPerKey`.
 */
export function concurrentKeys(options: ConcurrentKeys): OpGenerator {
  const groupsIn = byThreads((threads) => divide(threads, options.threadsPerKey));
  return grouped(options, groupsIn, { nextKey: 0, keys: [], generators: [] });
}

interface State {
  readonly nextKey: number;
  /** By group: its key, and the generator of that key, which is undefined if no key was left for the group. */
  readonly keys: readonly string[];
  readonly generators: Parallel;
}

/** The test is considered stuck after this many consecutive keys without a call. */
const MAX_EMPTY_KEYS = 1000;

function grouped(options: ConcurrentKeys, groupsIn: (context: Context) => Groups, state: State): OpGenerator {
  const self: OpGenerator = {
    next(context) {
      const groups = groupsIn(context);
      const keys = new KeyAssignment(options, state, groups);
      return soonest({
        context,
        generators: keys.generators,
        order: groupsWithFreeThread(context, groups),
        ask: (_, group) => keys.ask(group, context),
        self,
        rebuild: (generators) =>
          grouped(options, groupsIn, { nextKey: keys.nextKey, keys: keys.keys, generators }),
      });
    },
    update(context, event) {
      const groups = groupsIn(context);
      const group = groups.groupOf.get(context.threadOf(event.process));
      // Calls on the group's former key may still complete.
      if (group === undefined || state.keys[group] !== event.key) return self;
      const generator = state.generators[group]?.update(
        groups.pools[group]?.within(context) ?? context,
        event,
      );
      if (generator === state.generators[group]) return self;
      return grouped(options, groupsIn, { ...state, generators: state.generators.with(group, generator) });
    },
  };
  return self;
}

/** Assigns keys to groups during one call of `next`. */
class KeyAssignment {
  nextKey: number;
  keys: readonly string[];
  readonly generators: (OpGenerator | undefined)[];
  readonly #options: ConcurrentKeys;
  readonly #groups: Groups;

  constructor(options: ConcurrentKeys, state: State, groups: Groups) {
    this.#options = options;
    this.#groups = groups;
    this.nextKey = state.nextKey;
    this.keys = state.keys;
    this.generators = [...state.generators];
    while (this.generators.length < groups.pools.length) this.#assignNextKey(this.generators.length);
  }

  /** Asks the generator for the group's key, moving on to new keys as long as it is exhausted. */
  ask(group: number, context: Context): Next {
    const ours = this.#groups.pools[group]?.within(context) ?? context;
    for (let i = 0; i < MAX_EMPTY_KEYS; i++) {
      const next = this.generators[group]?.next(ours) ?? exhausted;
      if (next.kind !== 'exhausted') return next;
      this.#assignNextKey(group);
      if (this.generators[group] === undefined) return exhausted;
    }
    throw new Error(
      `concurrentKeys: the generators for ${MAX_EMPTY_KEYS} consecutive keys produced no calls`,
    );
  }

  #assignNextKey(group: number): void {
    const key = this.#options.keys(this.nextKey);
    this.generators[group] = undefined;
    if (key === undefined) return;
    const withKey = map(({ f, value }) => (value === undefined ? { f, key } : { f, value, key }));
    this.keys = Object.assign([...this.keys], { [group]: key });
    this.generators[group] = withKey(this.#options.plan(key, this.#options.stream.fork(this.nextKey)));
    this.nextKey++;
  }
}

interface Groups {
  readonly pools: readonly ThreadPool[];
  readonly groupOf: ReadonlyMap<Thread, number>;
}

function divide(all: readonly Thread[], threadsPerKey: number): Groups {
  const clients = all.filter((thread) => thread !== 'nemesis');
  if (clients.length === 0 || clients.length % threadsPerKey !== 0) {
    throw new UsageError(
      `concurrency ${clients.length} must be a multiple of ${threadsPerKey}, the number of threads per key`,
    );
  }
  const groupOf = new Map(clients.map((thread, place) => [thread, Math.floor(place / threadsPerKey)]));
  const pools = Array.from(
    { length: clients.length / threadsPerKey },
    (_, group) => new ThreadPool(clients.slice(group * threadsPerKey, (group + 1) * threadsPerKey)),
  );
  return { pools, groupOf };
}

/** In the order of their first free thread. Usually only the first group is asked. */
function* groupsWithFreeThread(context: Context, groups: Groups): Iterable<number> {
  const seen = new Set<number>();
  for (const thread of context.free) {
    const group = groups.groupOf.get(thread);
    if (group === undefined || seen.has(group)) continue;
    yield group;
    seen.add(group);
  }
}
