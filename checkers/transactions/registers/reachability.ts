// The transitive closure of a graph, as rows of bits.

export class Reachability {
  readonly #size: number;
  readonly #width: number;
  readonly #rows: Uint32Array;

  constructor(size: number, rows?: Uint32Array) {
    this.#size = size;
    this.#width = (size + 31) >>> 5;
    this.#rows = rows ?? new Uint32Array(size * this.#width);
  }

  copy(): Reachability {
    return new Reachability(this.#size, this.#rows.slice());
  }

  has(from: number, to: number): boolean {
    return ((this.#rows[from * this.#width + (to >>> 5)]! >>> (to & 31)) & 1) === 1;
  }

  /** Returns false, and adds nothing, if the edge would close a cycle. */
  add(from: number, to: number): boolean {
    if (from === to || this.has(to, from)) return false;
    if (this.has(from, to)) return true;
    const rows = this.#rows;
    const width = this.#width;
    const source = to * width;
    for (let v = 0; v < this.#size; v++) {
      if (v !== from && !this.has(v, from)) continue;
      const target = v * width;
      for (let i = 0; i < width; i++) rows[target + i]! |= rows[source + i]!;
      rows[target + (to >>> 5)]! |= 1 << (to & 31);
    }
    return true;
  }
}
