// Maps values to 32-bit numbers for the columns of a history. A dictionary only grows, so histories can share
// it.

import { requireHeapSpace } from '../budget/heap-limit.ts';
import type { Json } from '../json.ts';
import { ABSENT, NO_PAIR } from './columns.ts';
import { equalsCopy, frozenCopy, hashOfValue, mix } from './composite-values.ts';

/** Integers from 0 to this, the most frequent values, are encoded as -2, -3, … and take no memory. */
const maxDirect = 0x7ffffffe;

/**
 * A plain pair is an array of two members that are numbers, strings, null or, up to this depth, plain pairs:
 * the value of a cas, or Jepsen's `[key value]`. Plain pairs are stored as two numbers, because most occur only
 * once or twice.
 */
export const pairDepth = 2;

/**
 * With this many values or more, the heap is checked before the tables grow, because V8 aborts on a full
 * heap.
 */
const HEAP_CHECK_THRESHOLD = 2 ** 16;
/** Bytes per existing value that the doubled table needs while the old table still exists. */
const GROWTH_BYTES = 64;

/** Equal values (as JSON) get equal numbers. Values that it returns are frozen copies. */
export class Dictionary {
  /** Indexed by number. A plain pair is undefined until it is read for the first time. */
  readonly #values: (Json | undefined)[] = [];
  readonly #numbers = new Map<number, number>();
  readonly #strings = new Map<string, number>();
  /** The numbers of each value's two members, at `2 * id` and `2 * id + 1`. */
  #members = new Int32Array(64);
  /** A hash table of all values but numbers and strings. Each slot has a value's number, or -1, and its hash. At most half full. */
  #slots = new Int32Array(128).fill(-1);
  #usedSlots = 0;

  /** Throws a TypeError for a value that is not JSON, and a HeapFullError if the heap is full. */
  intern(value: Json | undefined): number {
    if (value === undefined) return ABSENT;
    if (typeof value === 'number') {
      if (Number.isInteger(value) && value >= 0 && value <= maxDirect) return -2 - value;
      if (!Number.isFinite(value)) throw new TypeError(`not a JSON value: ${value}`);
      return this.#numbers.get(value) ?? this.#add(this.#numbers, value);
    }
    if (typeof value === 'string') return this.#strings.get(value) ?? this.#add(this.#strings, value);
    if (isPlainPair(value, pairDepth)) return this.internPair(this.intern(value[0]), this.intern(value[1]));
    return this.#internComposite(value);
  }

  /** The number of a plain pair by the numbers of its members; see {@link pairDepth}. As JSON, an ABSENT member is null. */
  internPair(first: number, second: number): number {
    const hash = mix(first, second);
    const slots = this.#slots;
    const mask = slots.length - 2;
    let slot = hash & mask;
    for (let id = slots[slot]!; id !== -1; slot = (slot + 2) & mask, id = slots[slot]!) {
      if (slots[slot + 1] === hash && this.#members[2 * id] === first && this.#members[2 * id + 1] === second)
        return id;
    }
    return this.#occupy(this.#append(undefined, first, second), hash);
  }

  #internComposite(value: Json): number {
    const hash = hashOfValue(value);
    const slots = this.#slots;
    const mask = slots.length - 2;
    let slot = hash & mask;
    for (let id = slots[slot]!; id !== -1; slot = (slot + 2) & mask, id = slots[slot]!) {
      if (slots[slot + 1] === hash && equalsCopy(this.#values[id], value)) return id;
    }
    const isPair = Array.isArray(value) && value.length === 2;
    // The members get their numbers before the pair.
    const first = isPair ? this.intern(value[0]) : NO_PAIR;
    const second = isPair ? this.intern(value[1]) : NO_PAIR;
    return this.#occupy(this.#append(frozenCopy(value), first, second), hash);
  }

  #occupy(id: number, hash: number): number {
    if (++this.#usedSlots * 4 > this.#slots.length) {
      const old = this.#slots;
      this.#slots = new Int32Array(2 * old.length).fill(-1);
      for (let slot = 0; slot < old.length; slot += 2)
        if (old[slot] !== -1) insert(this.#slots, old[slot]!, old[slot + 1]!);
    }
    insert(this.#slots, id, hash);
    return id;
  }

  #add<Value extends number | string>(ids: Map<Value, number>, value: Value): number {
    const id = this.#append(value, NO_PAIR, NO_PAIR);
    ids.set(value, id);
    return id;
  }

  #append(value: Json | undefined, first: number, second: number): number {
    const id = this.#values.length;
    if (id >= HEAP_CHECK_THRESHOLD && (id & (id - 1)) === 0) requireHeapSpace(id * GROWTH_BYTES);
    this.#values.push(value);
    if (this.#members.length < 2 * id + 2) {
      const larger = new Int32Array(4 * id);
      larger.set(this.#members);
      this.#members = larger;
    }
    this.#members[2 * id] = first;
    this.#members[2 * id + 1] = second;
    return id;
  }

  /**
   * The member numbers of every two-element array, such as the value of a cas: at `2 * id` and `2 * id + 1`,
   * with NO_PAIR for other values. Valid until the next value is added.
   */
  get pairs(): Int32Array {
    return this.#members.subarray(0, 2 * this.#values.length);
  }

  /** One of the two members of a value; NO_PAIR if it is not an array of two. */
  member(id: number, which: 0 | 1): number {
    return id < 0 ? NO_PAIR : this.#members[2 * id + which]!;
  }

  get(id: number): Json | undefined {
    if (id < 0) return id === ABSENT ? undefined : -2 - id;
    const value = this.#values[id];
    if (value !== undefined || id >= this.#values.length) return value;
    const pair = [this.get(this.member(id, 0)) ?? null, this.get(this.member(id, 1)) ?? null];
    return (this.#values[id] = Object.freeze(pair) as readonly Json[]);
  }
}

function isPlainPair(value: Json | undefined, depth: number): value is readonly [Json, Json] {
  const isMember = (member: Json | undefined): boolean =>
    member === null ||
    typeof member === 'number' ||
    typeof member === 'string' ||
    (depth > 1 && isPlainPair(member, depth - 1));
  return Array.isArray(value) && value.length === 2 && isMember(value[0]) && isMember(value[1]);
}

function insert(slots: Int32Array, id: number, hash: number): void {
  const mask = slots.length - 2;
  let slot = hash & mask;
  while (slots[slot] !== -1) slot = (slot + 2) & mask;
  slots[slot] = id;
  slots[slot + 1] = hash;
}
