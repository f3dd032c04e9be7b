// Detects a nearly full heap. V8 aborts a process that reaches its heap limit, so a check has to stop first.

import { getHeapStatistics, setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { resourceLimits } from 'node:worker_threads';

/**
 * The fraction of the heap that objects may fill. The rest is for objects created between two measurements
 * and for the garbage collector's copies. V8 aborts if four consecutive collections leave more than this.
 */
const MAX_HEAP_FRACTION = 0.8;
/** Each measurement takes a few microseconds. */
const POLL_INTERVAL_MS = 5;

/** A collection that leaves more than this fraction would soon be followed by the next one. */
const MAX_LIVE_FRACTION = 0.7;
/** After this many vain collections in a row, the heap is taken to be full of something that no search will free. */
const MAX_VAIN_COLLECTIONS = 3;
const FULL_POLL_INTERVAL_MS = 10_000;

export class HeapGuard {
  readonly #usedFraction: () => number;
  readonly #collect: () => void;
  #nextPollAt = -Infinity;
  #vainCollections = 0;

  constructor(
    usedFraction = () => getHeapStatistics().used_heap_size / heapLimitBytes(),
    collect = collectGarbage,
  ) {
    this.#usedFraction = usedFraction;
    this.#collect = collect;
  }

  /**
   * Garbage does not count, so a search that stops and frees its memory leaves room for the next one. `now` is a `performance.now()`
   * timestamp.
   */
  isFull(now: number): boolean {
    if (now < this.#nextPollAt) return this.#vainCollections > 0;
    const isCrowded = this.#usedFraction() > MAX_HEAP_FRACTION;
    if (isCrowded) this.#collect();
    const isFull = isCrowded && this.#usedFraction() > MAX_LIVE_FRACTION;
    this.#vainCollections = isFull ? this.#vainCollections + 1 : 0;
    if (!isFull) this.#nextPollAt = now + POLL_INTERVAL_MS;
    else if (this.#vainCollections >= MAX_VAIN_COLLECTIONS) this.#nextPollAt = now + FULL_POLL_INTERVAL_MS;
    return isFull;
  }
}

/** Thrown instead of making an allocation that would exceed the heap. The message includes the limit. */
export class HeapFullError extends RangeError {
  override name = 'HeapFullError';
  constructor() {
    const megabytes = Math.round(heapLimitBytes() / 2 ** 20).toLocaleString('en-US');
    super(`memory allocation failed: Node.js allows ${megabytes} MB of heap (--max-old-space-size)`);
  }
}

/**
 * Call before allocating `bytes` of objects at once, such as when a large table grows. Throws a {@link
 * HeapFullError} if they do not fit even after a garbage collection.
 */
export function requireHeapSpace(bytes: number): void {
  const max = heapLimitBytes() * MAX_HEAP_FRACTION - bytes;
  if (getHeapStatistics().used_heap_size <= max) return;
  collectGarbage();
  if (getHeapStatistics().used_heap_size > max) throw new HeapFullError();
}

/**
 * Call while growing large typed arrays, which live outside the heap: the kernel kills a process without a
 * message when the machine or container runs out of memory. Throws a RangeError if less than `bytes` is
 * available.
 */
export function requireSystemMemory(bytes: number): void {
  const left = process.availableMemory();
  if (bytes <= left) return;
  const megabytes = Math.round(left / 2 ** 20).toLocaleString('en-US');
  throw new RangeError(`memory allocation failed: this machine has ${megabytes} MB of memory left`);
}

const MIN_CHECKED_LENGTH = 2 ** 16;
/** Heap used per comma or bracket while a text is parsed, interned and frozen (measured: 60 to 110). */
const BYTES_PER_ITEM = 80;

/**
 * Call before parsing JSON: values can take thirty times as much memory as their text, as in `[[],[],[] …`.
 * Throws a {@link HeapFullError} if they do not fit.
 */
export function requireHeapSpaceForJson(text: string): void {
  if (text.length < MIN_CHECKED_LENGTH) return;
  let items = 0;
  for (let at = 0; at < text.length; at++) {
    const code = text.charCodeAt(at);
    // A comma, an opening bracket or an opening brace. Counting those in strings too only makes the estimate higher.
    if (code === 44 || code === 91 || code === 123) items++;
  }
  requireHeapSpace(items * BYTES_PER_ITEM + 2 * text.length);
}

/** Called before a heap counts as full, because part of it may be garbage. */
export function collectGarbage(): void {
  setFlagsFromString('--expose-gc');
  const collect = runInNewContext('gc') as () => void;
  setFlagsFromString('--no-expose-gc');
  collect();
}

/** V8 uses the last occurrence of this flag, also for worker threads. */
const OLD_SPACE_FLAG = /--max[-_]old[-_]space[-_]size=(\d+)/gu;
/** The old generation's minimum fraction of the heap when V8 chooses the generation sizes. */
const MIN_OLD_SPACE_FRACTION = 0.95;

/**
 * The limit of this thread's old generation (`--max-old-space-size`), in bytes. V8 reports only its sum with the young
 * generation, whose size depends on the version of Node.js, on flags and on the machine: from a few to hundreds of megabytes.
 */
export function heapLimitBytes(): number {
  const flags = [process.env['NODE_OPTIONS'], ...process.execArgv].join(' ');
  const flagged = Number([...flags.matchAll(OLD_SPACE_FLAG)].at(-1)?.[1]);
  const megabytes = flagged || resourceLimits.maxOldGenerationSizeMb;
  return megabytes ? megabytes * 2 ** 20 : getHeapStatistics().heap_size_limit * MIN_OLD_SPACE_FRACTION;
}

/** Whether the error means that a value, a string or a collection became too large. */
export function isTooLarge(error: unknown): boolean {
  return (
    error instanceof RangeError &&
    /allocation failed|maximum size exceeded|Invalid (typed )?array (buffer )?length|Invalid string length/u.test(
      error.message,
    )
  );
}
