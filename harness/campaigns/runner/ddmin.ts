// Delta debugging (Zeller and Hildebrandt, "Simplifying and isolating failure-inducing input", TSE 2002, algorithm ddmin).

/**
 * Returns a 1-minimal sublist, in order: `fails` holds for it, but not after removing any single item. The result can be
 * larger if `fails` returns false because time ran out. `fails` is never called with the whole list, which is assumed to
 * fail.
 */
export async function ddmin<T>(
  items: readonly T[],
  fails: (rest: readonly T[]) => Promise<boolean>,
): Promise<readonly T[]> {
  if (items.length === 0 || (await fails([]))) return [];
  let list = items;
  let parts = 2;
  while (list.length >= 2) {
    const smaller = await smallerThan(list, parts, fails);
    if (smaller !== undefined) {
      list = smaller.list;
      parts = Math.max(2, Math.min(smaller.parts, list.length));
    } else if (parts >= list.length) break;
    else parts = Math.min(2 * parts, list.length);
  }
  return list;
}

/** Tries each part alone, then each complement. */
async function smallerThan<T>(
  list: readonly T[],
  parts: number,
  fails: (rest: readonly T[]) => Promise<boolean>,
): Promise<{ readonly list: readonly T[]; readonly parts: number } | undefined> {
  const bounds = Array.from({ length: parts }, (_, i) => [
    Math.floor((i * list.length) / parts),
    Math.floor(((i + 1) * list.length) / parts),
  ]);
  // A single part of a finely divided list seldom fails, so single parts are tried only while they are large.
  if (parts <= 4) {
    for (const [from, to] of bounds) {
      const part = list.slice(from, to);
      if (await fails(part)) return { list: part, parts: 2 };
    }
  }
  if (parts === 2) return undefined;
  // From the end: late items are the least likely to be needed, because the failure may already have happened.
  for (const [from = 0, to = 0] of bounds.toReversed()) {
    const rest = list.toSpliced(from, to - from);
    if (await fails(rest)) return { list: rest, parts: parts - 1 };
  }
  return undefined;
}
