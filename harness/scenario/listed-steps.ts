// Scripts that follow a list, such as `--fault-calls` or a recording.

import { triggerText } from '../../checkers/faults/trigger.ts';
import { defined } from '../core/defined.ts';
import { UsageError } from '../core/errors.ts';
import type { Thread } from '../generator/generator.ts';
import { awaitWriteCall } from '../nemesis/await-write.ts';
import type { FaultCall } from '../nemesis/nemesis.ts';
import { awaitedBy } from '../nemesis/triggers/moment.ts';
import type { Script, Stage } from './script.ts';

/** A call whose trigger has not come by then is made without it. */
export const maxTriggerWaitMs = 2_000;

/** A trigger is awaited from the call's time on. */
export interface TimedCall extends FaultCall {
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
  const sorted = calls.toSorted((a, b) => a.atMs - b.atMs);
  const ofClients = sorted.flatMap(({ atMs, thread = 'nemesis', ...call }) =>
    thread !== 'nemesis' && thread < stage.clients.length ? stage.make({ on: thread, call, atMs }) : [],
  );
  const faults = sorted.filter(({ thread = 'nemesis' }) => thread === 'nemesis');
  for (const [atMs, together] of Map.groupBy(faults, ({ atMs }) => atMs))
    await makeTogether(
      stage,
      together.map(({ atMs: _atMs, thread: _thread, ...call }) => call),
      atMs,
    );
  await Promise.all(ofClients);
}

/** If one of the calls has a trigger, it comes first, and the others follow it at once. */
async function makeTogether(stage: Stage, calls: readonly FaultCall[], atMs: number): Promise<void> {
  const first = calls.find(({ trigger }) => trigger !== undefined);
  const { triggers } = stage.context;
  const withoutTrigger = ({ trigger: _trigger, ...call }: FaultCall): FaultCall => call;
  if (first?.trigger === undefined) {
    await Promise.all(calls.map((call) => stage.make({ on: 'nemesis', call: withoutTrigger(call), atMs })));
    return;
  }
  const obstacle = triggers.whyImpossible(first.trigger);
  if (obstacle !== undefined)
    throw new UsageError(`${first.f} cannot strike ${triggerText(first.trigger)}: ${obstacle}`);
  // A timer may come just after an event of the same millisecond.
  await stage.sleep(Math.floor(atMs) - 1 - stage.nowMs());
  const wait = { timeoutMs: maxTriggerWaitMs, signal: stage.signal, isWanted: () => stage.exactMs() >= atMs };
  const trigger = await triggers.wait(awaitedBy(first.trigger), wait);
  const others = calls.filter((call) => call !== first).map(withoutTrigger);
  const ordered = [{ ...withoutTrigger(first), ...defined({ trigger }) }, ...others];
  await Promise.all(ordered.map((call) => stage.make({ on: 'nemesis', call })));
}

export function timedFaults(calls: readonly TimedCall[]): Script {
  return { replaces: 'timed faults', run: (stage) => followTimetable(stage, calls) };
}

export interface PausedCall extends FaultCall {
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
      await makeTogether(stage, [call], endMs + pauseMs);
      endMs = stage.nowMs();
    }
  }
  await pause(lastPauseMs);
}
