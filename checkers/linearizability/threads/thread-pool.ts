// Determines the number of worker threads, and which models they support.

import { availableParallelism } from 'node:os';
import type { Model } from '../../model.ts';

/** More threads would mostly compete for memory. */
export const MAX_THREADS = 16;
/** Each thread has its own heap. That is only worthwhile if its search can use at least this much memory. */
const BYTES_PER_THREAD = 64 * 2 ** 20;

/**
 * The number of threads to use, given the requested number and a memory limit; 0: check in the calling
 * thread.
 */
export function threadsFor(requested: number | undefined, memoryBytes = Infinity): number {
  const affordable = Math.max(1, Math.floor(memoryBytes / BYTES_PER_THREAD));
  return Math.min(requested ?? availableParallelism(), affordable, MAX_THREADS);
}

/**
 * Whether a worker thread can recreate the model. Functions cannot be sent to a thread, so custom models are checked
 * in the calling thread. The same applies to uncompiled sources, since threads load only compiled modules.
 */
export function fitsInThread<State>({ type }: Model<State>): boolean {
  return type?.source?.module.endsWith('.js') === true;
}
