// Reproducible randomness. Philox2x32-10 (Salmon et al., "Parallel random numbers: as easy as 1, 2, 3", SC'11) is a pure
// function of a key and a counter. A stream is therefore an immutable value, and a named substream is just another key, so
// an extra draw in one place does not affect any other. Seeds depend on this algorithm, so it must never change; test
// vectors enforce this.

const MULTIPLIER = 0xd256d193;
const WEYL = 0x9e3779b9;

/** The high 32 bits of the product of two unsigned 32-bit numbers. */
function multiplyHigh(a: number, b: number): number {
  const aLow = a & 0xffff;
  const aHigh = a >>> 16;
  const bLow = b & 0xffff;
  const bHigh = b >>> 16;
  // None of these sums exceeds 32 bits, so 32-bit integer arithmetic is exact.
  const middle1 = (Math.imul(aHigh, bLow) >>> 0) + (Math.imul(aLow, bLow) >>> 16);
  const middle2 = (Math.imul(aLow, bHigh) >>> 0) + (middle1 & 0xffff);
  return (Math.imul(aHigh, bHigh) + (middle1 >>> 16) + (middle2 >>> 16)) >>> 0;
}

/** Two 32-bit words for a 64-bit counter (two words) and a 32-bit key. */
export function philox2x32(counter0: number, counter1: number, key: number): readonly [number, number] {
  let left = counter0 >>> 0;
  let right = counter1 >>> 0;
  let round = key >>> 0;
  for (let i = 0; i < 10; i++) {
    const high = multiplyHigh(MULTIPLIER, left);
    const low = Math.imul(MULTIPLIER, left) >>> 0;
    left = (high ^ round ^ right) >>> 0;
    right = low;
    round = (round + WEYL) >>> 0;
  }
  return [left, right];
}

/** Lets a running test change to another seed: a change alters all later draws of the streams that share the salt. */
export class Salt {
  key = 0;

  change(seed: number): void {
    this.key = 1 + Stream.of(seed).integer(0, 0xffffffff);
  }

  reset(): void {
    this.key = 0;
  }
}

/** An immutable stream of random numbers: `draw(n)` returns the same nth number for as long as its salt is unchanged. */
export class Stream {
  readonly #key: number;
  readonly #lane: number;
  readonly #salt: Salt | undefined;

  private constructor(key: number, lane: number, salt: Salt | undefined) {
    this.#key = key;
    this.#lane = lane;
    this.#salt = salt;
  }

  static of(seed: number, salt?: Salt): Stream {
    return new Stream(seed >>> 0, Math.floor(seed / 0x100000000) >>> 0, salt);
  }

  fork(name: string | number): Stream {
    let key = this.#key;
    let lane = this.#lane;
    for (const character of `/${name}`) [key, lane] = philox2x32(key, lane, character.codePointAt(0) ?? 0);
    return new Stream(key, lane, this.#salt);
  }

  /** The nth number, in [0, 1), with 53 bits of precision. */
  draw(n: number): number {
    const [high, low] = philox2x32(n >>> 0, this.#lane, this.#key ^ (this.#salt?.key ?? 0));
    return ((high >>> 5) * 0x4000000 + (low >>> 6)) / 0x20000000000000;
  }

  integer(n: number, bound: number): number {
    return Math.floor(this.draw(n) * bound);
  }

  /** A stateful source that reads the stream in order, for imperative code. */
  source(): Random {
    return new Random(this);
  }
}

/** A stream that is read in order. */
export class Random {
  readonly #stream: Stream;
  #drawn = 0;

  constructor(stream: Stream) {
    this.#stream = stream;
  }

  /** In [0, 1). */
  next(): number {
    return this.#stream.draw(this.#drawn++);
  }

  integer(bound: number): number {
    return Math.floor(this.next() * bound);
  }

  pick<T>(items: readonly T[]): T {
    const item = items[this.integer(items.length)];
    if (item === undefined) throw new RangeError('nothing to pick from');
    return item;
  }

  /** Returns a shuffled copy (Fisher-Yates). */
  shuffle<T>(items: readonly T[]): T[] {
    const result = [...items];
    for (let i = result.length - 1; i > 0; i--) {
      const j = this.integer(i + 1);
      [result[i], result[j]] = [result[j] as T, result[i] as T];
    }
    return result;
  }
}
