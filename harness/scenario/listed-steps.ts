// Scripts that follow a list, such as `--fault-calls` or a recording.

import type { Call } from '../../checkers/history/operation.ts';
import type { Thread } from '../generator/generator.ts';
import { awaitWriteCall } from '../nemesis/await-write.ts';
import type { Script, Stage } from './script.ts';

export interface TimedCall extends Call {
  /** In the history's time. */
  readonly atMs: number;
  /** Default: the nemesis. */
  readonly thread?: Thread;
}

/**
 * Makes each call at its time, or as soon as its thread is free, so removing a call does not shift the others. Calls for threads that
 * do not exist are skipped.
 */
export async function followTimetable(stage: Stage, calls: readonly TimedCall[]): Promise<void> {
  const steps = calls
    .toSorted((a, b) => a.atMs - b.atMs)
    .map(({ atMs, thread = 'nemesis', ...call }) => ({ on: thread, call, atMs }))
    .filter(({ on }) => on === 'nemesis' || on < stage.clients.length);
  await Promise.all(steps.map((step) => stage.make(step)));
}

export function timedFaults(calls: readonly TimedCall[]): Script {
  return { replaces: 'timed faults', run: (stage) => followTimetable(stage, calls) };
}

export interface PausedCall extends Call {
  /** From the end of the call before it. */
  readonly pauseMs: number;
}

/** Makes the fault calls one after the other, however long each takes. `await-write` is a wait, with an optional timeout as its value. */
export function faultSequence(calls: readonly PausedCall[], lastPauseMs: number): Script {
  return { replaces: 'faults', run: (stage) => followSequence(stage, calls, lastPauseMs) };
}

async function followSequence(
  stage: Stage,
  calls: readonly PausedCall[],
  lastPauseMs: number,
): Promise<void> {
  let endMs = stage.nowMs();
  const pause = (ms: number): Promise<void> => stage.sleep(ms === 0 ? 0 : endMs + ms - stage.nowMs());
  for (const { pauseMs, ...call } of calls) {
    if (call.f === awaitWriteCall) {
      await pause(pauseMs);
      // A list of the run's calls has whole milliseconds, and must repeat it exactly.
      endMs = Math.ceil(await stage.awaitWrite(typeof call.value === 'number' ? call.value : undefined));
    } else {
      await stage.make({ on: 'nemesis', call, atMs: endMs + pauseMs });
      endMs = stage.nowMs();
    }
  }
  await pause(lastPauseMs);
}
