// Reads many files or directories with bounded concurrency, because a process is often limited to 1,024 open files.

import pMap from 'p-map';

const maxConcurrency = 32;

/** The results in the order of `items`. Rejects with the first error. */
export function readMany<Item, Result>(
  items: readonly Item[],
  read: (item: Item) => Promise<Result>,
): Promise<Result[]> {
  return pMap(items, read, { concurrency: maxConcurrency });
}
