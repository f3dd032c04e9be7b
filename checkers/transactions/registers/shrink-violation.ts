// Shrinks a violation to a few register transactions that still violate the level.

/** The limit on the total number of rows over all checks: a few seconds. */
const maxRowsChecked = 8_000_000;

/** Removes ever smaller groups of rows as long as the rest is broken. */
export function shrinkViolation(
  rows: readonly number[],
  isBroken: (rows: readonly number[]) => boolean,
): readonly number[] {
  let remaining = [...rows];
  let budget = maxRowsChecked;
  for (let size = Math.ceil(remaining.length / 2); size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
    for (let at = 0; at < remaining.length && budget > 0;) {
      const rest = [...remaining.slice(0, at), ...remaining.slice(at + size)];
      budget -= rest.length;
      if (rest.length > 0 && isBroken(rest)) remaining = rest;
      else at += size;
    }
  }
  return remaining;
}
