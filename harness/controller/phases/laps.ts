// The schedule of laps. A lap is a fixed number of the workload's calls, in bursts from all clients at once, so that it reaches every
// thread and pooled connection. One ends the warm-up, and others follow the last heal.

import { evidenceIn } from '../../../checkers/faults/fault-record.ts';
import { awaitRecoveryCall, lapValue } from '../../../checkers/faults/liveness.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import type { LapSize } from '../../facts/lap-size.ts';
import { type OpGenerator, pending, Wrapped, type Wrapper } from '../../generator/generator.ts';
import { marked } from '../../generator/marks.ts';
import { fromState } from '../../generator/sources.ts';

/** `paced` is a wrapper such as `stagger`, which applies outside of laps. Needs the events of all threads. */
export function inLaps(size: LapSize, paced: Wrapper, opensAtMs: number | undefined): Wrapper {
  const { clients, calls, lengthMs } = size;
  const gap = Math.round((lengthMs * clients) / calls) * nanosPerMs;
  return (workload) =>
    new Wrapped(
      paced(workload),
      { left: 0, due: 0, isClosing: false },
      {
        next(self, context) {
          const { left, due, isClosing } = self.state;
          const isInLap = left > 0 && (left < calls || context.time >= due);
          if (!isInLap && !isClosing) return self.pass(self.inner.next(context));
          if (left === 0 || context.time < due) return pending(self, left === 0 ? Infinity : due);
          const pacing = self.inner as Wrapped<unknown>;
          const nextDue = (left - 1) % clients === 0 ? context.time + gap : due;
          return self.pass(marked(pacing.pass(pacing.inner.next(context)), 'lap'), {
            left: left - 1,
            due: nextDue,
            isClosing,
          });
        },
        update(self, context, event) {
          const inner = self.inner.update(context, event);
          const { process, type, f, value, time } = event;
          if (process !== 'nemesis') return self.around(inner);
          const isClosing = f === awaitRecoveryCall;
          const delayMs =
            type !== 'invoke' ? undefined : isClosing ? 0 : value === 'warm-up' ? opensAtMs : undefined;
          if (delayMs !== undefined)
            return self.around(inner, { left: calls, due: time + delayMs * nanosPerMs, isClosing });
          const hasEnded = isClosing || value === 'main';
          return self.around(inner, hasEnded ? { left: 0, due: 0, isClosing } : self.state);
        },
      },
    );
}

/** The nemesis's calls at the end of a run: one for each lap, for as long as its outcome asks for another. */
export const closingLaps: OpGenerator = fromState<number | undefined>(0, {
  next: (time) =>
    time === undefined ? undefined : { call: { f: awaitRecoveryCall, value: lapValue }, time },
  update(due, { type, f, value, time }) {
    if (type === 'invoke' || f !== awaitRecoveryCall) return due;
    const { pauseMs } = evidenceIn(value);
    return pauseMs === undefined ? undefined : time + pauseMs * nanosPerMs;
  },
});
