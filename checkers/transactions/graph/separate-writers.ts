// Snapshot isolation forbids concurrent writers of a key. The order of writes that were never read is not known, so that either
// writer may have been first: this tries both.

import { withCapacity } from '../transaction-table.ts';
import { EdgeList } from './edge-list.ts';
import { type Graph, graphOf, WW } from './graph.ts';

/** The number of edges to visit before the result is unknown. */
const maxEdgeVisits = 20_000_000;

/**
 * `split`: a graph without adjacent rw edges, in which vertex `v` is also the start of a transaction and `v + size / 2` its commit.
 * `groups`: by key, the vertices that wrote it blindly.
 */
export function canSeparate(split: Graph, groups: readonly (readonly number[])[]): boolean | undefined {
  const half = split.size / 2;
  let remainingVisits = maxEdgeVisits;
  const edges = new EdgeList();
  for (let v = 0; v < split.size; v++) {
    for (let edge = split.start[v]!; edge < split.start[v + 1]!; edge++)
      edges.add(v, split.to[edge]!, WW, -1);
  }
  return solve();

  function solve(): boolean | undefined {
    if (remainingVisits < 0) return undefined;
    const position = schedule();
    if (position === undefined) return false;
    const pair = concurrentPair(position);
    if (pair === undefined) return true;
    const count = edges.count;
    for (const [first, second] of [pair, [pair[1], pair[0]] as const]) {
      edges.add(first + half, second, WW, -1);
      const isSeparable = solve();
      edges.count = count;
      if (isSeparable !== false) return isSeparable;
    }
    return false;
  }

  /** The position of each start and commit in a topological order; undefined if there is none. */
  function schedule(): Int32Array | undefined {
    const { start, to } = graphOf(split.size, split.transaction, edges);
    remainingVisits -= edges.count;
    const blockers = new Int32Array(split.size);
    for (const w of to) blockers[w]!++;
    // A commit also follows its own start.
    for (let v = 0; v < half; v++) blockers[v + half]!++;
    let free = new Int32Array(1024);
    let count = 0;
    const release = (v: number): void => {
      if (--blockers[v]! > 0) return;
      free = withCapacity(free, count + 1);
      free[count++] = v;
    };
    for (let v = half - 1; v >= 0; v--) {
      blockers[v]!++;
      release(v);
    }
    const position = new Int32Array(split.size);
    let placed = 0;
    while (count > 0) {
      const v = free[--count]!;
      position[v] = placed++;
      for (let edge = start[v]!; edge < start[v + 1]!; edge++) release(to[edge]!);
      // Last, so that a transaction commits right after its start where that is possible.
      if (v < half) release(v + half);
    }
    return placed === split.size ? position : undefined;
  }

  function concurrentPair(position: Int32Array): readonly [number, number] | undefined {
    for (const group of groups) {
      const byStart = [...group].sort((a, b) => position[a]! - position[b]!);
      for (const [i, v] of byStart.entries()) {
        const next = byStart[i + 1];
        if (next !== undefined && position[next]! < position[v + half]!) return [v, next];
      }
    }
    return undefined;
  }
}
