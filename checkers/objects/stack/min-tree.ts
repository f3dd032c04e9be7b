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

  /** Infinity for an empty range. */
  min(from: number, to: number): number {
    return this.#minBelow(1, 0, this.#leaves, from, to);
  }

  /** The first index from `from` on whose number is at most `bound`; Infinity if there is none. */
  firstAtMost(from: number, bound: number): number {
    return this.#firstBelow(1, 0, this.#leaves, from, bound);
  }

  #minBelow(node: number, start: number, end: number, from: number, to: number): number {
    if (to <= start || end <= from) return Infinity;
    if (from <= start && end <= to) return this.#min[node]!;
    const middle = (start + end) >> 1;
    const left = this.#minBelow(2 * node, start, middle, from, to);
    return this.#added[node]! + Math.min(left, this.#minBelow(2 * node + 1, middle, end, from, to));
  }

  #firstBelow(node: number, start: number, end: number, from: number, bound: number): number {
    if (end <= from || this.#min[node]! > bound) return Infinity;
    if (node >= this.#leaves) return start;
    const middle = (start + end) >> 1;
    const rest = bound - this.#added[node]!;
    const left = this.#firstBelow(2 * node, start, middle, from, rest);
    return left === Infinity ? this.#firstBelow(2 * node + 1, middle, end, from, rest) : left;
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
