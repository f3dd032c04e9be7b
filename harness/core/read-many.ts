// Reads many files or directories with bounded concurrency, because a process is often limited to 1,024 open files.

const maxConcurrency = 32;

/** The results in the order of `items`. Rejects with the first error. */
export async function readMany<Item, Result>(
  items: readonly Item[],
  read: (item: Item) => Promise<Result>,
): Promise<Result[]> {
  const results: Result[] = [];
  const pending = items.entries();
  const work = async (): Promise<void> => {
    for (const [index, item] of pending) results[index] = await read(item);
  };
  await Promise.all(Array.from({ length: Math.min(maxConcurrency, items.length) }, work));
  return results;
}
