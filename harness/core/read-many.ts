// Reads many files or directories with bounded concurrency, because a process is often limited to 1,024 open files.

const maxAtOnce = 32;

/** The results in the order of `items`. Rejects with the first error. */
export async function readMany<Item, Result>(
  items: readonly Item[],
  read: (item: Item) => Promise<Result>,
): Promise<Result[]> {
  const results: Result[] = [];
  const waiting = items.entries();
  const work = async (): Promise<void> => {
    for (const [at, item] of waiting) results[at] = await read(item);
  };
  await Promise.all(Array.from({ length: Math.min(maxAtOnce, items.length) }, work));
  return results;
}
