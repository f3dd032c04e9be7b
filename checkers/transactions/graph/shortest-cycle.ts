// A shortest cycle of a graph, as the proof of a violation.

import type { Graph } from './graph.ts';

export interface CycleEdge {
  /** `from` and `to` are transactions. */
  readonly from: number;
  readonly to: number;
  readonly kind: number;
  readonly about: number;
  /**
   * Where the order of two writes of a register is inferred: an RW edge holds because the write that was read came before the missed
   * one, and a WW edge because a reader of the second came after the first. These edges lead from one to the other.
   */
  readonly inferredFrom?: readonly CycleEdge[];
}

/** The number of edges to visit before returning the shortest cycle found so far. */
const maxEdgeVisits = 2_000_000;

/** Searches breadth first from each transaction of the smallest component. */
export function shortestCycle(
  graph: Graph,
  components: readonly (readonly number[])[],
  mask: number,
): CycleEdge[] {
  const { start, to, kind, transaction, size } = graph;
  const component = components.reduce((a, b) => (b.length < a.length ? b : a));
  const isInside = new Uint8Array(size);
  for (const v of component) isInside[v] = 1;
  /** By vertex: the edge by which the search reached it, and the vertex before. */
  const edgeTo = new Int32Array(size);
  const parent = new Int32Array(size);
  const depth = new Int32Array(size);
  const reached = new Int32Array(size).fill(-1);
  let shortest: CycleEdge[] | undefined;
  let remainingVisits = maxEdgeVisits;
  for (const root of component) {
    if (transaction[root] === -1) continue;
    if (remainingVisits < 0 && shortest !== undefined) break;
    const last = search(root);
    if (last === -1) continue;
    const cycle = cycleTo(root, last);
    if (shortest === undefined || cycle.length < shortest.length) shortest = cycle;
    if (shortest.length === 2) break;
  }
  return shortest ?? [];

  /** Returns the last vertex before `root`, or -1 if there is no cycle shorter than the best one. */
  function search(root: number): number {
    const queue = [root];
    reached[root] = root;
    depth[root] = 0;
    for (let i = 0; i < queue.length; i++) {
      const v = queue[i]!;
      for (let edge = start[v]!; edge < start[v + 1]!; edge++) {
        const w = to[edge]!;
        remainingVisits--;
        if ((kind[edge]! & mask) === 0 || isInside[w] === 0) continue;
        if (w === root) {
          edgeTo[root] = edge;
          return v;
        }
        if (reached[w] === root) continue;
        reached[w] = root;
        depth[w] = depth[v]! + (transaction[w] === -1 ? 0 : 1);
        parent[w] = v;
        edgeTo[w] = edge;
        queue.push(w);
      }
    }
    return -1;
  }

  function cycleTo(root: number, last: number): CycleEdge[] {
    const path: { from: number; to: number; edge: number }[] = [
      { from: last, to: root, edge: edgeTo[root]! },
    ];
    for (let v = last; v !== root; v = parent[v]!)
      path.unshift({ from: parent[v]!, to: v, edge: edgeTo[v]! });
    const edges: CycleEdge[] = [];
    for (const { from, to, edge } of path) {
      if (transaction[from] === -1) {
        const before = edges.pop()!;
        edges.push({ ...before, to: transaction[to]! });
      } else {
        edges.push({
          from: transaction[from]!,
          to: transaction[to]!,
          kind: graph.kind[edge]!,
          about: graph.about[edge]!,
        });
      }
    }
    return edges;
  }
}
