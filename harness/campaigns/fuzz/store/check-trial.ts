// Checks a trial's run within what is left of its CPU limit.

import { checkRunDirectory } from '../../../check/check-run-directory.ts';
import type { TestRun } from '../../../run/finished-run.ts';
import type { TestPlan } from '../../../run/test-plan.ts';

/** A trial that was stopped may have recorded a violation, and most checks need less than this. */
const graceMs = 3_000;

export interface CheckedTrial {
  readonly run: TestRun;
  /** The same run, with reports that name the files of a copy of its directory. */
  readonly inCopy: (directory: string) => Promise<TestRun>;
}

export async function checkTrial(
  directory: string,
  { checkTimeoutMs, checkMemoryBytes: memoryBytes }: TestPlan,
  cpuLeftMs: number,
  signal: AbortSignal,
): Promise<CheckedTrial> {
  const timeMs = Math.min(checkTimeoutMs, Math.max(graceMs, Math.round(cpuLeftMs)));
  // With one thread, the time limit also bounds the CPU time.
  const options = { read: {}, timeMs, memoryBytes, maxThreads: 1 };
  const graceEnd = performance.now() + graceMs;
  const listener = {
    note: (text: string): void => void process.stderr.write(`${directory}: ${text}\n`),
    interrupted: (): boolean => signal.aborted && performance.now() > graceEnd,
  };
  const run = await checkRunDirectory(directory, options, listener);
  return { run, inCopy: (copy) => checkRunDirectory(copy, options, listener, run.result) };
}
