// Finds violations of read atomic and causal consistency on lists, where a transaction missed a write that preceded it.

import { PROCESS, RW, WR } from '../graph/graph.ts';
import type { CycleEdge } from '../graph/shortest-cycle.ts';
import { sessionPredecessors } from '../session-order.ts';
import type { TransactionTable } from '../transaction-table.ts';
import type { ListVersions } from './list-versions.ts';
import { NO_VERSION } from './serial-walk.ts';

/**
 * The cycle of a transaction that missed a write, and how the write came before it: for `read-atomic` in its own session or by a
 * direct read, for `causal` also through others. Only `rows` are examined. Empty if there is none.
 */
export function findMissedWrite(
  table: TransactionTable,
  { first, writer, opVersion }: ListVersions,
  level: 'read-atomic' | 'causal',
  rows: readonly number[],
): CycleEdge[] {
  const { size, firstOp, isWrite, opKey } = table;
  const isExamined = new Uint8Array(size);
  for (const t of rows) isExamined[t] = 1;
  const before = sessionPredecessors(table, isExamined);
  let shortest: CycleEdge[] = [];
  for (let t = 0; t < size && shortest.length !== 2; t++) {
    if (isExamined[t] === 0) continue;
    const found = missedBy(t);
    if (found.length > 0 && (shortest.length === 0 || found.length < shortest.length)) shortest = found;
  }
  return shortest;

  function missedBy(reader: number): CycleEdge[] {
    const seen = new Map<number, number>();
    for (let op = firstOp[reader]!; op < firstOp[reader + 1]!; op++) {
      const key = opKey[op]!;
      if (isWrite[op] === 0 && opVersion[op] !== NO_VERSION && !seen.has(key)) seen.set(key, opVersion[op]!);
    }
    /** By earlier transaction: the next edge on its path to the reader. */
    const edgeFrom = new Map<number, CycleEdge>();
    const queue = seen.size === 0 ? [] : [reader];
    for (const t of queue) {
      for (const edge of edgesTo(t)) {
        if (edge.from === reader || edgeFrom.has(edge.from)) continue;
        edgeFrom.set(edge.from, edge);
        const about = missedWriteOf(edge.from, seen);
        if (about !== undefined) return [{ from: reader, to: edge.from, kind: RW, about }, ...pathFrom(edge)];
        if (level === 'causal') queue.push(edge.from);
      }
    }
    return [];

    function pathFrom(edge: CycleEdge): CycleEdge[] {
      const next = edgeFrom.get(edge.to);
      return next === undefined ? [edge] : [edge, ...pathFrom(next)];
    }
  }

  /** The edges into a transaction: from the transactions that it read from, and from its session. */
  function* edgesTo(to: number): Generator<CycleEdge> {
    for (let op = firstOp[to]!; op < firstOp[to + 1]!; op++) {
      const version = opVersion[op]!;
      const isSeen = isWrite[op] === 0 && version !== NO_VERSION && version > first[opKey[op]!]!;
      if (isSeen && isExamined[writer[version]!] === 1)
        yield { from: writer[version]!, to, kind: WR, about: version };
    }
    for (let own = before[to]!; own >= 0; own = level === 'causal' ? -1 : before[own]!) {
      yield { from: own, to, kind: PROCESS, about: -1 };
    }
  }

  /** A version that transaction `t` wrote after the version that the reader saw. */
  function missedWriteOf(t: number, seen: ReadonlyMap<number, number>): number | undefined {
    for (let op = firstOp[t]!; op < firstOp[t + 1]!; op++) {
      const version = opVersion[op]!;
      if (isWrite[op] === 1 && version > (seen.get(opKey[op]!) ?? Infinity)) return version;
    }
    return undefined;
  }
}
