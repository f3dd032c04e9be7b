// Shrinks a violation to a few register transactions that still violate the level.

/** Rows of all tables that are checked together: some seconds. */
const maxRows = 8_000_000;

/** Removes ever smaller groups of rows as long as the rest is broken. */
export function shrinkViolation(
  rows: readonly number[],
  isBroken: (rows: readonly number[]) => boolean,
): readonly number[] {
  let left = [...rows];
  let budget = maxRows;
  for (let size = Math.ceil(left.length / 2); size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
    for (let at = 0; at < left.length && budget > 0; ) {
      const rest = [...left.slice(0, at), ...left.slice(at + size)];
      budget -= rest.length;
      if (rest.length > 0 && isBroken(rest)) left = rest;
      else at += size;
    }
  }
  return left;
}
