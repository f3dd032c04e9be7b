// The edges of a graph under construction, stored in columns.

import { withCapacity } from '../transaction-table.ts';

export class EdgeList {
  count = 0;
  from = new Int32Array(1024);
  to = new Int32Array(1024);
  kind = new Uint8Array(1024);
  about = new Int32Array(1024);

  /** `about`: the version that the edge is about, or -1. An edge from a vertex to itself is dropped. */
  add(from: number, to: number, kind: number, about: number): void {
    if (from === to) return;
    const edge = this.count++;
    if (edge === this.from.length) {
      this.from = withCapacity(this.from, edge + 1);
      this.to = withCapacity(this.to, edge + 1);
      this.kind = withCapacity(this.kind, edge + 1);
      this.about = withCapacity(this.about, edge + 1);
    }
    this.from[edge] = from;
    this.to[edge] = to;
    this.kind[edge] = kind;
    this.about[edge] = about;
  }
}
