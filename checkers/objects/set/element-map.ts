// A map whose keys are JSON values. Elements are mostly integers that lie close together, and each read looks up all of them. In a
// large Map each look-up misses the cache, so those integers index an array instead.

import type { Json } from '../../json.ts';
import { registerKey } from '../register/register-model.ts';

/** The array has at most this many slots for each element, and this many before the first integer. */
const maxSpread = 32;
const margin = 64;

export class ElementMap<Value extends {}> {
  /** In the order of insertion. */
  readonly values: Value[] = [];
  /** The integer of the array's first slot. */
  #base = 0;
  readonly #near: (Value | undefined)[] = [];
  readonly #others = new Map<string | number, Value>();

  get(element: Json | undefined): Value | undefined {
    const slot = this.#slotOf(element);
    const near = slot >= 0 && slot < this.#near.length ? this.#near[slot] : undefined;
    return near ?? (this.#others.size === 0 ? undefined : this.#others.get(registerKey(element)));
  }

  /** The element must be new. Returns the value. */
  add(element: Json | undefined, value: Value): Value {
    if (this.#near.length === 0 && isSmallInteger(element)) this.#base = element - margin;
    const slot = this.#slotOf(element);
    if (slot >= 0 && slot < 2 * margin + maxSpread * this.values.length) {
      while (this.#near.length < slot) this.#near.push(undefined);
      this.#near[slot] = value;
    } else this.#others.set(registerKey(element), value);
    this.values.push(value);
    return value;
  }

  /** Negative if the array cannot hold the element. */
  #slotOf(element: Json | undefined): number {
    return isSmallInteger(element) ? (element | 0) - this.#base : -1;
  }
}

function isSmallInteger(element: Json | undefined): element is number {
  return typeof element === 'number' && (element | 0) === element;
}
