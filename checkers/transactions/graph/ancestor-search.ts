// Finds the vertices that have to come before others. It is breadth first, but follows a chain at no cost, so that a path across a
// long history changes chains as seldom as possible. Only these changes are needed to prove the path.

import type { Edge, Precedence } from './precedence.ts';

export class AncestorSearch {
  /** The first `count` of these are the vertices that the current search has found. */
  readonly found: Int32Array;
  count = 0;
  readonly #graph: Precedence;
  readonly #position: Int32Array;
  /** By vertex: the last search that found it, and the vertex that it was reached from. */
  readonly #foundBy: Int32Array;
  readonly #successor: Int32Array;
  #search = 0;
  #minPosition = 0;
  #expanded = 0;

  /** `position` gives each vertex its place in an order that satisfies the graph. */
  constructor(graph: Precedence, position: Int32Array) {
    this.#graph = graph;
    this.#position = position;
    this.found = new Int32Array(position.length);
    this.#foundBy = new Int32Array(position.length);
    this.#successor = new Int32Array(position.length);
  }

  /** Starts a search that ignores the vertices before this position. */
  begin(minPosition: number): void {
    this.#search++;
    this.#minPosition = minPosition;
    this.count = 0;
    this.#expanded = 0;
  }

  has(vertex: number): boolean {
    return this.#foundBy[vertex] === this.#search;
  }

  /** Adds a vertex that comes before `successor`, or with -1 a start of the search. Returns whether it was new. */
  add(vertex: number, successor: number): boolean {
    const { previous } = this.#graph;
    const countBefore = this.count;
    for (let v = vertex, after = successor; v >= 0; after = v, v = previous[v]!) {
      if (this.#position[v]! < this.#minPosition || this.has(v)) break;
      this.#foundBy[v] = this.#search;
      this.#successor[v] = after;
      this.found[this.count++] = v;
    }
    return this.count > countBefore;
  }

  /** Follows the graph until `target` is found or nothing is left. Returns the number of steps. */
  expand(target?: number): number {
    const { first, next, item } = this.#graph.predecessors;
    let steps = 1;
    while (this.#expanded < this.count) {
      if (target !== undefined && this.has(target)) break;
      const v = this.found[this.#expanded++]!;
      steps++;
      for (let at = first[v]!; at >= 0; at = next[at]!, steps++) this.add(item[at]!, v);
    }
    return steps;
  }

  /** The path from a vertex that was found to a start of the search, without the vertices that it only passes in a chain. */
  pathFrom(vertex: number): number[] {
    const { previous } = this.#graph;
    const path: number[] = [];
    for (let before = -1, v = vertex; v >= 0; before = v, v = this.#successor[v]!) {
      const after = this.#successor[v]!;
      if (before < 0 || after < 0 || previous[v] !== before || previous[after] !== v) path.push(v);
    }
    return path;
  }
}

/** The vertices of a cycle through the edge, which begin with `to`. */
export function cycleThrough(graph: Precedence, { from, to }: Edge): number[] {
  const search = new AncestorSearch(graph, new Int32Array(graph.previous.length));
  search.begin(0);
  search.add(from, -1);
  search.expand(to);
  return search.pathFrom(to);
}
