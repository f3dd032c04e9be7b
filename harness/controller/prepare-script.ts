// Makes the executor for a plan's script.

import type { Clock } from '../core/time/clock.ts';
import { WriteWait } from '../nemesis/await-write.ts';
import type { Script } from '../scenario/script.ts';
import { findTakeover, mainLengthMs, writeWaitOf } from './phases/fault-script.ts';
import type { Clients } from './prepare-clients.ts';
import type { PreparedNemesis } from './prepare-nemesis.ts';
import { Executor } from './script/executor.ts';
import type { RunningTest } from './state/running-test.ts';

/** Undefined if the plan has neither a script nor storms. */
export function prepareScript(
  { plan, time, state }: RunningTest,
  { interpreter: { threads, nodeOf } }: Clients,
  { context, schedule }: PreparedNemesis,
  clock: Clock,
): Executor | undefined {
  const test = { ...plan.summary, ...plan };
  const takeover = findTakeover(schedule);
  const script: Script | undefined =
    plan.script ??
    (takeover && { replaces: 'some faults', run: (stage) => takeover.run(stage, mainLengthMs(test)) });
  if (script === undefined) return undefined;
  return new Executor(script, {
    context,
    clients: Array.from({ length: threads }, (_, thread) => nodeOf(thread) ?? ''),
    clock,
    timers: time.timers,
    writeWait: new WriteWait(writeWaitOf(test)),
    onEnd(end) {
      state.seen.scenario = end;
    },
  });
}
