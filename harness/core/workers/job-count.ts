// How many jobs may run at a time.

import { availableParallelism, totalmem } from 'node:os';

export const MAX_JOBS = 64;
const MEMORY_PER_JOB_BYTES = 2 ** 30;

/** The default number of jobs for CPU-bound work: one per core, as far as the memory of the machine or container allows. */
export function jobsForAllCores(): number {
  const memoryBytes = Math.min(totalmem(), process.constrainedMemory() || Number.POSITIVE_INFINITY);
  const jobs = Math.min(availableParallelism(), Math.floor(memoryBytes / MEMORY_PER_JOB_BYTES), MAX_JOBS);
  return Math.max(1, jobs);
}
