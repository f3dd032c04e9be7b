// Maps for the state that the checker keeps while messages stream past it.

/** Creates a value when its key is first used. */
export class DefaultMap<Key, Value> extends Map<Key, Value> {
  readonly #create: (key: Key) => Value;

  constructor(create: (key: Key) => Value) {
    super();
    this.#create = create;
  }

  of(key: Key): Value {
    let value = this.get(key);
    if (value === undefined) {
      value = this.#create(key);
      this.set(key, value);
    }
    return value;
  }
}

/** A value for each ordered pair of nodes. */
export type ByLink<Value> = DefaultMap<string, DefaultMap<string, Value>>;

export function byLink<Value>(create: () => Value): ByLink<Value> {
  return new DefaultMap(() => new DefaultMap(create));
}

/** Remembers at least the last `capacity` keys that were set, and at most twice as many. */
export class RecentMap<Key, Value> {
  readonly #capacity: number;
  #newer = new Map<Key, Value>();
  #older = new Map<Key, Value>();

  constructor(capacity: number) {
    this.#capacity = capacity;
  }

  get(key: Key): Value | undefined {
    return this.#newer.get(key) ?? this.#older.get(key);
  }

  set(key: Key, value: Value): void {
    if (this.#newer.size >= this.#capacity) [this.#older, this.#newer] = [this.#newer, new Map()];
    this.#newer.set(key, value);
  }

  delete(key: Key): void {
    this.#newer.delete(key);
    this.#older.delete(key);
  }
}

/** A set of log indexes, with one bit for each. */
export class IndexSet {
  size = 0;
  readonly #words = new Map<number, number>();

  add(index: number): void {
    const key = Math.floor(index / 32);
    const bit = 1 << (index - key * 32);
    const word = this.#words.get(key) ?? 0;
    if ((word & bit) !== 0) return;
    this.#words.set(key, word | bit);
    this.size++;
  }

  /** In no particular order. */
  *[Symbol.iterator](): Generator<number> {
    for (const [key, word] of this.#words)
      for (let bit = 0; bit < 32; bit++) if ((word >>> bit) & 1) yield key * 32 + bit;
  }
}
