// Limits a rate in bytes per second.

/**
 * The bucket holds this many milliseconds' worth of tokens, so that coarse timers do not lower the
 * rate.
 */
const capacityMs = 50;

/**
 * When the bucket is empty, a sender waits for this many milliseconds' worth of tokens, so that it
 * sends fewer, larger chunks.
 */
const chunkMs = 10;

export class TokenBucket {
  readonly #bytesPerMs: number;
  readonly #capacity: number;
  #tokens: number;
  #refilledAt: number;

  /** Times are milliseconds of one monotonic clock. */
  constructor(bytesPerSecond: number, now: number) {
    this.#bytesPerMs = bytesPerSecond / 1000;
    this.#capacity = Math.max(1, this.#bytesPerMs * capacityMs);
    this.#tokens = this.#capacity;
    this.#refilledAt = now;
  }

  /** Takes up to `bytes` tokens, and returns how many bytes may pass now. */
  take(bytes: number, now: number): number {
    this.#tokens = Math.min(this.#capacity, this.#tokens + (now - this.#refilledAt) * this.#bytesPerMs);
    this.#refilledAt = now;
    const granted = Math.min(bytes, Math.floor(this.#tokens));
    this.#tokens -= granted;
    return granted;
  }

  /** How long a sender should wait before it tries again, in milliseconds. */
  waitMs(): number {
    const chunkBytes = Math.max(1, Math.min(this.#capacity, this.#bytesPerMs * chunkMs));
    return Math.max(0, chunkBytes - this.#tokens) / this.#bytesPerMs;
  }
}
