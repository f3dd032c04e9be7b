import type { Context, Thread } from './generator.ts';

export class ThreadPool {
  readonly threads: readonly Thread[];
  readonly #members: ReadonlySet<Thread>;

  constructor(threads: readonly Thread[]) {
    this.threads = threads;
    this.#members = new Set(threads);
  }

  has(thread: Thread): boolean {
    return this.#members.has(thread);
  }

  within(context: Context): Context {
    return new PoolContext(context, this);
  }
}

/** Computes the free threads lazily, because most generators do not need them in `update`. */
class PoolContext implements Context {
  readonly time: number;
  readonly threads: readonly Thread[];
  readonly processOf: Context['processOf'];
  readonly threadOf: Context['threadOf'];
  readonly #all: Context;
  readonly #pool: ThreadPool;
  #free: readonly Thread[] | undefined;

  constructor(all: Context, pool: ThreadPool) {
    this.time = all.time;
    this.threads = pool.threads;
    this.processOf = all.processOf;
    this.threadOf = all.threadOf;
    this.#all = all;
    this.#pool = pool;
  }

  get free(): readonly Thread[] {
    this.#free ??= this.#all.free.filter((thread) => this.#pool.has(thread));
    return this.#free;
  }
}

/** Memoizes a value derived from `context.threads`, which is constant for the whole run. */
export function byThreads<T>(compute: (threads: readonly Thread[]) => T): (context: Context) => T {
  let seen: readonly Thread[] | undefined;
  let value: T;
  return ({ threads }) => {
    if (seen !== threads) {
      value = compute(threads);
      seen = threads;
    }
    return value;
  };
}
