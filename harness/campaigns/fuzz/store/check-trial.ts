// Checks a trial's run within what is left of its CPU limit.

import { checkRunDirectory } from '../../../check/check-run-directory.ts';
import type { TestPlan } from '../../../controller/state/test-plan.ts';
import type { TestRun } from '../../../run-directory/finished-run.ts';
import { confirmationMs } from '../../simulation/simulate-store.ts';

/** A trial that was stopped may have recorded a violation, and most checks need less than this. */
const graceMs = 3_000;

export interface CheckedTrial {
  readonly run: TestRun;
  /** The same run, with reports that name the files of a copy of its directory. */
  readonly inCopy: (directory: string) => Promise<TestRun>;
}

interface Recorded {
  readonly directory: string;
  readonly isInvalid?: boolean;
  readonly cpuLeftMs?: number;
}

/** No limit of the campaign may turn a recorded violation into an unknown trial. */
export async function checkTrial(
  { directory, isInvalid = false, cpuLeftMs = Infinity }: Recorded,
  plan: TestPlan,
  signal: AbortSignal,
): Promise<CheckedTrial> {
  const graceEnd = performance.now() + graceMs;
  const timeMs = Math.min(plan.checkTimeoutMs, Math.max(graceMs, Math.round(cpuLeftMs)));
  const checked = await checkWithin(
    directory,
    plan,
    timeMs,
    () => signal.aborted && performance.now() > graceEnd,
  );
  if (!isInvalid || checked.run.verdict.conclusion === 'violation') return checked;
  return checkWithin(directory, plan, confirmationMs(plan), () => false);
}

async function checkWithin(
  directory: string,
  { checkMemoryBytes: memoryBytes, checkTimeoutMs }: TestPlan,
  timeMs: number,
  interrupted: () => boolean,
): Promise<CheckedTrial> {
  const customTimeMs = Math.max(timeMs, checkTimeoutMs);
  // With one thread, the time limit also bounds the CPU time.
  const options = { read: {}, timeMs, customTimeMs, memoryBytes, maxThreads: 1, isOwnRun: true };
  const note = (text: string): void => void process.stderr.write(`${directory}: ${text}\n`);
  const listener = { note, interrupted };
  const run = await checkRunDirectory(directory, options, listener);
  return { run, inCopy: (copy) => checkRunDirectory(copy, options, listener, run.result) };
}
