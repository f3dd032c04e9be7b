// Maps values to 32-bit numbers for the columns of a history. A dictionary only grows, so histories can share
// it.

import { requireHeapSpace } from '../budget/heap-limit.ts';
import { canonicalJson, type Json } from '../json.ts';
import { ABSENT, NO_PAIR } from './columns.ts';

/** Integers from 0 to this, the most frequent values, are encoded as -2, -3, … and take no memory. */
const maxDirect = 0x7ffffffe;

/**
 * A plain pair is an array of two members that are numbers, strings, null or, up to this depth, plain pairs:
 * the value of a cas, or Jepsen's `[key value]`. Plain pairs are not stored as text, because most occur only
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
  readonly #composites = new Map<string, number>();
  /** The numbers of each value's two members, at `2 * id` and `2 * id + 1`. */
  #members = new Int32Array(64);
  /** A hash table of the plain pairs: their numbers, or -1. At most half full. */
  #pairSlots = new Int32Array(64).fill(-1);
  #pairCount = 0;

  /** Throws a TypeError for a value that is not JSON, and a HeapFullError if the heap is full. */
  intern(value: Json | undefined): number {
    if (value === undefined) return ABSENT;
    if (typeof value === 'number') {
      if (Number.isInteger(value) && value >= 0 && value <= maxDirect) return -2 - value;
      if (!Number.isFinite(value)) throw new TypeError(`not a JSON value: ${value}`);
      return this.#numbers.get(value) ?? this.#add(this.#numbers, value, value);
    }
    if (typeof value === 'string') return this.#strings.get(value) ?? this.#add(this.#strings, value, value);
    if (isPlainPair(value, pairDepth)) return this.internPair(this.intern(value[0]), this.intern(value[1]));
    return this.internCanonical(canonicalJson(value));
  }

  /** The number of an array, an object, a boolean or null by its canonical text. Not for a plain pair. */
  internCanonical(text: string): number {
    return this.#composites.get(text) ?? this.#add(this.#composites, text, JSON.parse(text) as Json);
  }

  /** The number of a plain pair by the numbers of its members; see {@link pairDepth}. As JSON, an ABSENT member is null. */
  internPair(first: number, second: number): number {
    const mask = this.#pairSlots.length - 1;
    let slot = hashOf(first, second) & mask;
    for (let id = this.#pairSlots[slot] as number; id !== -1; id = this.#pairSlots[slot] as number) {
      if (this.#members[2 * id] === first && this.#members[2 * id + 1] === second) return id;
      slot = (slot + 1) & mask;
    }
    const id = this.#append(undefined, first, second);
    this.#pairSlots[slot] = id;
    if (++this.#pairCount * 2 > mask) this.#growPairSlots();
    return id;
  }

  #growPairSlots(): void {
    const old = this.#pairSlots;
    const mask = old.length * 2 - 1;
    const slots = new Int32Array(old.length * 2).fill(-1);
    for (const id of old) {
      if (id === -1) continue;
      let slot = hashOf(this.#members[2 * id] as number, this.#members[2 * id + 1] as number) & mask;
      while (slots[slot] !== -1) slot = (slot + 1) & mask;
      slots[slot] = id;
    }
    this.#pairSlots = slots;
  }

  #add<Key extends number | string>(ids: Map<Key, number>, key: Key, value: Json): number {
    const isPair = Array.isArray(value) && value.length === 2;
    // The members get their numbers before the pair.
    const first = isPair ? this.intern(value[0]) : NO_PAIR;
    const second = isPair ? this.intern(value[1]) : NO_PAIR;
    const id = this.#append(deepFrozen(value), first, second);
    ids.set(key, id);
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

function hashOf(first: number, second: number): number {
  const hash = Math.imul(Math.imul(first, 0x9e3779b1) ^ second, 0x85ebca6b);
  return hash ^ (hash >>> 15);
}

function deepFrozen(value: Json): Json {
  if (typeof value !== 'object' || value === null) return value;
  for (const member of Object.values(value)) if (member !== undefined) deepFrozen(member);
  return Object.freeze(value);
}
