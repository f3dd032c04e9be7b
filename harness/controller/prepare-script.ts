// Makes the executor for a plan's script.

import type { Clock } from '../core/time/clock.ts';
import { WriteWait } from '../nemesis/await-write.ts';
import type { FaultContext } from '../nemesis/fault-context.ts';
import { tickOf } from './interpreter/ticks.ts';
import { writeWaitOf } from './phases/fault-script.ts';
import type { Clients } from './prepare-clients.ts';
import { Executor } from './script/executor.ts';
import type { RunningTest } from './state/running-test.ts';

/** Undefined if the plan has no script. */
export function prepareScript(
  { plan, time, state }: RunningTest,
  { interpreter: { threads, nodeOf } }: Clients,
  context: FaultContext,
  clock: Clock,
): Executor | undefined {
  if (plan.script === undefined) return undefined;
  return new Executor(plan.script, {
    context,
    clients: Array.from({ length: threads }, (_, thread) => nodeOf(thread) ?? ''),
    now: () => tickOf(clock.now(), time.timers),
    timers: time.timers,
    writeWait: new WriteWait(writeWaitOf({ ...plan.summary, ...plan })),
    onEnd(end) {
      state.seen.scenario = end;
    },
  });
}
