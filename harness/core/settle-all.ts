/** Runs everything concurrently, waits for all of it to settle, and then throws the first error. */
export async function all<T, R>(items: readonly T[], act: (item: T) => Promise<R>): Promise<R[]> {
  const ends = await Promise.allSettled(items.map(act));
  return ends.map((end) => {
    if (end.status === 'rejected') throw end.reason;
    return end.value;
  });
}

/** Returns a function that serializes actions: each starts after the previous one has settled. */
export function inTurn(): <T>(act: () => Promise<T>) => Promise<T> {
  let last: Promise<unknown> = Promise.resolve();
  return (act) => {
    const next = last.then(act);
    last = next.catch(() => undefined);
    return next;
  };
}
