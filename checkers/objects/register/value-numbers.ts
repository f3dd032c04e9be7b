// Numbers the different values of a key from 0. A Map would take most of the time of checking many small keys.

/** Larger tables are not kept for the next key. */
const MAX_KEPT = 1 << 20;
let kept: Int32Array = new Int32Array(0);

/** Only one may be in use at a time. */
export class ValueNumbers {
  count = 0;
  /** Slots of two: a value, and its number + 1, or 0 in a free slot. At most half of them are taken. */
  readonly #slots: Int32Array;
  /** The index of the last slot, and the number of bits by which a hash is longer than an index. */
  readonly #last: number;
  readonly #shift: number;

  constructor(max: number) {
    this.#shift = Math.clz32(4 * max + 3);
    const length = 2 ** (32 - this.#shift);
    this.#last = length - 2;
    if (kept.length < length) {
      this.#slots = new Int32Array(length);
      if (length <= MAX_KEPT) kept = this.#slots;
    } else {
      this.#slots = kept;
      kept.fill(0, 0, length);
    }
  }

  /** Values get the numbers 0, 1, 2 … in the order in which they are first asked for. */
  of(value: number): number {
    const slots = this.#slots;
    const last = this.#last;
    // Fibonacci hashing: the highest bits of the product depend on all bits of the value.
    let slot = (Math.imul(value, 0x9e3779b1) >>> this.#shift) & last;
    while (slots[slot + 1] !== 0) {
      if (slots[slot] === value) return (slots[slot + 1] as number) - 1;
      slot = (slot + 2) & last;
    }
    slots[slot] = value;
    slots[slot + 1] = ++this.count;
    return this.count - 1;
  }
}
