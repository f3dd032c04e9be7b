// Measures the peak memory of a task. It must run in a new process (see run-in-child.ts), because a process reuses freed memory
// without counting it again. Memory that is freed late makes the results too small, by about 20 MB for a million operations.

import { setTimeout } from 'node:timers/promises';
import { readHistoryFile } from '../../../checkers/formats/read-history-file.ts';
import { check } from '../../../checkers/linearizability/check.ts';
import { builtInChecker } from '../../../checkers/registry.ts';
import { rowNamed } from './bench-rows.ts';
import { limits, modelOf } from './measure.ts';
import { peakBytes, resetPeakMemory } from './process-usage.ts';

/** Environment variables that make the C library return large blocks to the system as soon as they are freed. */
export const returnMemoryEnv = { MALLOC_MMAP_THRESHOLD_: '65536', MALLOC_TRIM_THRESHOLD_: '65536' };

/** Peak memory of one whole check in MB, without the history, which has the row's first seed. */
export async function megabytesOfCheck(name: string, operations: number): Promise<number> {
  const row = rowNamed(name);
  const history = row.history(1, operations);
  const checker = row.checker === undefined ? undefined : builtInChecker(row.checker);
  return megabytesOf(async () =>
    checker === undefined ? check(history, modelOf(row.model), limits()) : checker.check(history, limits()),
  );
}

/** Peak memory of reading this file in MB, including the history. */
export async function megabytesOfLoad(path: string): Promise<number> {
  return megabytesOf(() => readHistoryFile(path));
}

/** NaN if the system does not report it. */
async function megabytesOf(work: () => Promise<unknown>): Promise<number> {
  await giveBack();
  const before = resetPeakMemory();
  await work();
  return (peakBytes() - before) / 2 ** 20;
}

/** The interval between two looks at the memory of the process, and the decrease that justifies another one. */
const LOOK_MS = 100;
const MUCH_BYTES = 2 ** 20;

/** Waits until freed memory has been returned to the system, which continues after a collection. */
async function giveBack(): Promise<void> {
  for (let held = Infinity; ;) {
    globalThis.gc?.({ type: 'major', execution: 'sync', flavor: 'last-resort' });
    await setTimeout(LOOK_MS);
    const now = process.memoryUsage.rss();
    if (now > held - MUCH_BYTES) return;
    held = now;
  }
}
