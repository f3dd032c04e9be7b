// A directed graph of transactions in flat arrays, and its strongly connected components.

import type { EdgeList } from './edge-list.ts';

/**
 * Edge kinds, as bits: write-write, write-read and read-write dependencies, process order and real-time
 * order.
 */
export const WW = 1;
export const WR = 2;
export const RW = 4;
export const PROCESS = 8;
export const REALTIME = 16;
/**
 * The order of two writers that holds unless an update is lost. Only snapshot isolation and stronger levels
 * guarantee it.
 */
export const WW_UNLESS_LOST = 32;
/** The order of a write that was never read: it comes after all that were. */
export const WW_UNREAD = 64;

export interface Graph {
  readonly size: number;
  /** By vertex: the transaction, or -1 for a hub that stands for many edges. A walk through hubs is a single edge. */
  readonly transaction: Int32Array;
  /** The edges of vertex `v` are `start[v]` to `start[v + 1] - 1`. */
  readonly start: Int32Array;
  readonly to: Int32Array;
  readonly kind: Uint8Array;
  /** The version that the edge is about, or -1. */
  readonly about: Int32Array;
}

/** `transactions` holds the transactions of the first vertices. The remaining vertices are hubs. */
export function graphOf(size: number, transactions: Int32Array, edges: EdgeList): Graph {
  const { count, from, to, kind, about } = edges;
  const start = new Int32Array(size + 1);
  for (let edge = 0; edge < count; edge++) start[from[edge]! + 1]!++;
  for (let v = 0; v < size; v++) start[v + 1]! += start[v]!;
  const next = start.slice();
  const graph: Graph = {
    size,
    start,
    to: new Int32Array(count),
    kind: new Uint8Array(count),
    about: new Int32Array(count),
    transaction: new Int32Array(size).fill(-1),
  };
  graph.transaction.set(transactions);
  for (let edge = 0; edge < count; edge++) {
    const slot = next[from[edge]!]!++;
    graph.to[slot] = to[edge]!;
    graph.kind[slot] = kind[edge]!;
    graph.about[slot] = about[edge]!;
  }
  return graph;
}

/**
 * The strongly connected components with two vertices or more, over the edges whose kind is in `mask` (Tarjan's algorithm without
 * recursion).
 */
export function components({ size, start, to, kind }: Graph, mask: number): number[][] {
  const index = new Int32Array(size);
  const low = new Int32Array(size);
  const nextEdge = start.slice(0, size);
  const isOnStack = new Uint8Array(size);
  const stack: number[] = [];
  const path: number[] = [];
  const found: number[][] = [];
  let count = 0;
  for (let root = 0; root < size; root++) {
    if (index[root] !== 0) continue;
    path.push(root);
    while (path.length > 0) {
      const v = path.at(-1)!;
      if (index[v] === 0) {
        index[v] = low[v] = ++count;
        stack.push(v);
        isOnStack[v] = 1;
      }
      const child = nextChild(v);
      if (child >= 0) {
        path.push(child);
        continue;
      }
      path.pop();
      const parent = path.at(-1);
      if (parent !== undefined && low[v]! < low[parent]!) low[parent] = low[v]!;
      if (low[v] === index[v]) takeComponent(v);
    }
  }
  return found;

  function nextChild(v: number): number {
    while (nextEdge[v]! < start[v + 1]!) {
      const edge = nextEdge[v]!++;
      if ((kind[edge]! & mask) === 0) continue;
      const w = to[edge]!;
      if (index[w] === 0) return w;
      if (isOnStack[w] === 1 && index[w]! < low[v]!) low[v] = index[w]!;
    }
    return -1;
  }

  function takeComponent(root: number): void {
    const from = stack.lastIndexOf(root);
    const component = stack.splice(from);
    for (const v of component) isOnStack[v] = 0;
    if (component.length > 1) found.push(component);
  }
}
