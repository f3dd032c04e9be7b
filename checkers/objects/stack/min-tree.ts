// A segment tree of numbers: adds to a range, finds its minimum, and finds the first small number, each in logarithmic time.

/** Ranges include `from` and exclude `to`. */
export class MinTree {
  /** The number of leaves, a power of two. The root is node 1, and the children of node n are 2n and 2n + 1. */
  readonly #leaves: number;
  /** By node: the minimum below it, without what was added to its ancestors. */
  readonly #min: Float64Array;
  /** By inner node: what was added to all numbers below it. */
  readonly #added: Float64Array;

  constructor(values: ArrayLike<number>) {
    this.#leaves = 2 ** Math.ceil(Math.log2(values.length + 1));
    this.#min = new Float64Array(2 * this.#leaves).fill(Infinity);
    this.#added = new Float64Array(2 * this.#leaves);
    this.#min.set(values, this.#leaves);
    for (let node = this.#leaves - 1; node > 0; node--) this.#update(node);
  }

  /** The number must be infinite, or no range that includes it may have been added to. */
  set(index: number, value: number): void {
    this.#min[this.#leaves + index] = value;
    for (let node = (this.#leaves + index) >> 1; node > 0; node >>= 1) {
      const before = this.#min[node];
      this.#update(node);
      if (this.#min[node] === before) return;
    }
  }

  add(from: number, to: number, amount: number): void {
    if (from >= to) return;
    let left = from + this.#leaves;
    for (let right = to + this.#leaves; left < right; left >>= 1, right >>= 1) {
      if (left & 1) this.#addBelow(left++, amount);
      if (right & 1) this.#addBelow(--right, amount);
    }
    this.#updateAbove(from + this.#leaves);
    this.#updateAbove(to - 1 + this.#leaves);
  }

  /** Infinity for an empty range. Only for a tree that nothing was added to. */
  min(from: number, to: number): number {
    const min = this.#min;
    let result = Infinity;
    let left = from + this.#leaves;
    for (let right = to + this.#leaves; left < right; left >>= 1, right >>= 1) {
      if (left & 1) result = Math.min(result, min[left++]!);
      if (right & 1) result = Math.min(result, min[--right]!);
    }
    return result;
  }

  /** The first index from `from` on whose number is at most `bound`; Infinity if there is none. */
  firstAtMost(from: number, bound: number): number {
    const min = this.#min;
    const added = this.#added;
    let node = from + this.#leaves;
    /** The bound without what was added to the ancestors of the node. */
    let rest = bound;
    for (let above = node >> 1; above > 0; above >>= 1) rest -= added[above]!;
    // Goes right and up to the first subtree that has such a number, then down to it.
    for (; min[node]! > rest; node++) {
      for (; node & 1; node >>= 1) rest += added[node >> 1]!;
      if (node === 0) return Infinity;
    }
    while (node < this.#leaves) {
      rest -= added[node]!;
      node = min[2 * node]! <= rest ? 2 * node : 2 * node + 1;
    }
    return node - this.#leaves;
  }

  #addBelow(node: number, amount: number): void {
    this.#min[node]! += amount;
    this.#added[node]! += amount;
  }

  #updateAbove(leaf: number): void {
    for (let node = leaf >> 1; node > 0; node >>= 1) this.#update(node);
  }

  #update(node: number): void {
    this.#min[node] = this.#added[node]! + Math.min(this.#min[2 * node]!, this.#min[2 * node + 1]!);
  }
}
