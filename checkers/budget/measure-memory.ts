// Measures the memory that this thread has added since a check began. The searches count only their own arrays, and V8 keeps some
// 64 MB of dead arrays in each thread before it collects them.

import { getHeapStatistics } from 'node:v8';
import { collectGarbage } from './heap-limit.ts';

/** Allowance for memory that searches do not count: operations as objects, code, and garbage. */
const OVERHEAD_BYTES = 32 * 2 ** 20;
/** Each measurement takes a few microseconds. */
const POLL_INTERVAL_MS = 5;

/** Returns the size of the heap and the arrays of a thread in bytes, including garbage. */
export type ReadUsage = () => number;

export class MemoryMonitor {
  readonly #allowed: number;
  readonly #share: number;
  readonly #read: ReadUsage;
  readonly #collect: () => void;
  readonly #before: number;
  #measuredAt = -Infinity;
  #collectAtBytes: number;
  #isCollected = false;

  /**
   * Allows `allowed` more bytes from now on. The first garbage collection is at `share` bytes: with several threads, each has a
   * share but may need the whole amount.
   */
  constructor(
    allowed: number,
    share = allowed,
    read: ReadUsage = threadMemoryUsage,
    collect = collectGarbage,
  ) {
    this.#allowed = allowed + OVERHEAD_BYTES;
    this.#share = share + OVERHEAD_BYTES;
    this.#read = read;
    this.#collect = collect;
    this.#before = read();
    this.#collectAtBytes = this.#share;
  }

  /**
   * Whether the thread uses more memory than allowed. Returns true only once: the search then frees its
   * memory, and the next one may begin. `now` is a `performance.now()` timestamp.
   */
  pollExceeded(now: number): boolean {
    if (now - this.#measuredAt < POLL_INTERVAL_MS) return false;
    this.#measuredAt = now;
    const held = this.#read() - this.#before;
    if (!this.#isCollected) {
      if (held > this.#collectAtBytes) {
        this.#collect();
        this.#isCollected = true;
      }
      return false;
    }
    // Collected arrays are freed in the background, so the result is measured one step later.
    this.#isCollected = false;
    if (held > this.#allowed) {
      this.#collectAtBytes = this.#share;
      return true;
    }
    this.#collectAtBytes = Math.max(this.#share, held + Math.max(OVERHEAD_BYTES, held / 2));
    return false;
  }
}

function threadMemoryUsage(): number {
  const { used_heap_size: heap, external_memory: arrays } = getHeapStatistics();
  return heap + arrays;
}
