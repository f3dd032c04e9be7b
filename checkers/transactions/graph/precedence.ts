// Which vertices have to come before which, and an order that satisfies that.

import type { IntegerLists } from './integer-lists.ts';

export interface Precedence {
  /** By vertex: the one before it in its chain, or -1. A chain, such as a session, keeps its order if vertices are left out. */
  readonly previous: Int32Array;
  /** By vertex: the others that come before it. */
  readonly predecessors: IntegerLists;
}

export interface Edge {
  readonly from: number;
  readonly to: number;
}

const ON_PATH = 1;
const PLACED = 2;

/** Places the vertices in increasing order, each directly after those that it still needs. Otherwise returns an edge of a cycle. */
export function sortVertices({ previous, predecessors }: Precedence): Int32Array | Edge {
  const { next, item } = predecessors;
  const size = previous.length;
  const order = new Int32Array(size);
  const state = new Uint8Array(size);
  const cursors = predecessors.first.slice();
  const path: number[] = [];
  let count = 0;
  for (let root = 0; root < size; root++) {
    if (state[root] === PLACED) continue;
    path.push(root);
    while (path.length > 0) {
      const to = path[path.length - 1]!;
      state[to] = ON_PATH;
      let from = previous[to]!;
      while ((from < 0 || state[from] === PLACED) && cursors[to]! >= 0) {
        from = item[cursors[to]!]!;
        cursors[to] = next[cursors[to]!]!;
      }
      if (from < 0 || state[from] === PLACED) {
        state[to] = PLACED;
        order[count++] = path.pop()!;
      } else if (state[from] === ON_PATH) return { from, to };
      else path.push(from);
    }
  }
  return order;
}

/** By vertex: its index in the order. */
export function positionsIn(order: Int32Array): Int32Array {
  const position = new Int32Array(order.length);
  for (let at = 0; at < order.length; at++) position[order[at]!] = at;
  return position;
}
