// Runs a function over many items, a limited number at a time.

import { availableParallelism, totalmem } from 'node:os';

export const MAX_JOBS = 64;
const MEMORY_PER_JOB_BYTES = 2 ** 30;

/** The default number of jobs for CPU-bound work: one per core, as far as the memory of the machine or container allows. */
export function jobsForAllCores(): number {
  const memoryBytes = Math.min(totalmem(), process.constrainedMemory() || Number.POSITIVE_INFINITY);
  const jobs = Math.min(availableParallelism(), Math.floor(memoryBytes / MEMORY_PER_JOB_BYTES), MAX_JOBS);
  return Math.max(1, jobs);
}

/**
 * Yields the results in the order of the items, whatever the order in which they finish. An item is taken only when a job is
 * free, so `items` may be endless or depend on earlier results. No item is taken after an error, or after the consumer has left.
 */
export async function* mapConcurrently<Item, Result>(
  items: Iterable<Item>,
  jobs: number,
  work: (item: Item) => Promise<Result>,
): AsyncGenerator<Result> {
  const pending = items[Symbol.iterator]();
  const started: Promise<Result>[] = [];
  let isStopped = false;
  const startNext = (): void => {
    const next = isStopped ? undefined : pending.next();
    if (next === undefined || next.done === true) return;
    const result = work(next.value).then((value) => {
      startNext();
      return value;
    });
    // The error is thrown when it is this result's turn.
    result.catch(() => {
      isStopped = true;
    });
    started.push(result);
  };
  try {
    for (let job = 0; job < jobs; job++) startNext();
    for (let first = started.shift(); first !== undefined; first = started.shift()) yield await first;
  } finally {
    isStopped = true;
  }
}

/** Like {@link mapConcurrently}, for work without a result. */
export async function forEachConcurrently<Item>(
  items: Iterable<Item>,
  jobs: number,
  work: (item: Item) => Promise<void>,
): Promise<void> {
  for await (const _ of mapConcurrently(items, jobs, work));
}
