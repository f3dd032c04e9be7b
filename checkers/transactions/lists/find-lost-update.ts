// Finds lost updates, the clearest violation of snapshot isolation: a transaction read a list and appended to it, but
// another appended in between.

import { RW, WW } from '../graph/graph.ts';
import type { CycleEdge } from '../graph/shortest-cycle.ts';
import type { TransactionTable } from '../transaction-table.ts';
import type { ListVersions } from './list-versions.ts';
import { NO_VERSION } from './serial-walk.ts';

/** The cycle of the two transactions; empty if there is none. */
export function findLostUpdate(
  { size, firstOp, isWrite, opKey }: TransactionTable,
  { first, writer, opVersion, committed }: ListVersions,
): CycleEdge[] {
  for (let t = 0; t < size; t++) {
    const versionRead = new Map<number, number>();
    for (let op = firstOp[t]!; op < firstOp[t + 1]!; op++) {
      const key = opKey[op]!;
      const version = opVersion[op]!;
      if (version === NO_VERSION) continue;
      const before = versionRead.get(key);
      if (before === undefined) {
        versionRead.set(key, isWrite[op] === 1 ? Infinity : version);
        continue;
      }
      // The last version stands for all elements that were never read, which have no order.
      if (isWrite[op] === 0 || version === first[key + 1]! - 1) continue;
      for (let missed = before + 1; missed < version; missed++) {
        const other = writer[missed]!;
        if (other < 0 || other === t || committed[other] === 0) continue;
        return [
          { from: t, to: other, kind: RW, about: missed },
          { from: other, to: t, kind: WW, about: version },
        ];
      }
    }
  }
  return [];
}
