// Slows clients down while nothing succeeds, while a healed cluster accepts no write, and while the run waits for it.
// At the full rate, waiting out a stall would cost more than the test itself.

import { awaitRecoveryCall } from '../../../checkers/faults/liveness.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import { pending, type Wrapper, wrapper } from '../generator/generator.ts';
import { noProgress, quietMs, trackProgress } from './progress-tracker.ts';

/** An ordinary election gets the full load. */
const fullRateMs = 2_000;
/** The gap between calls, as a share of the time without progress. Each doubling of the wait then adds about 140 calls. */
const gapShare = 1 / 200;

/** Needs the events of all threads. */
export function backingOff(writes: readonly string[]): Wrapper {
  return wrapper(
    { progress: noProgress, lastCallAt: 0, lastSuccessAt: 0, waitingSince: Infinity },
    {
      next(self, context) {
        const { progress, lastCallAt, lastSuccessAt, waitingSince } = self.state;
        const ms = Math.max(
          (lastCallAt - lastSuccessAt) / nanosPerMs,
          quietMs(progress, lastCallAt),
          progress.servedAt === undefined ? 0 : (lastCallAt - waitingSince) / nanosPerMs,
        );
        const due = lastCallAt + Math.round(ms * gapShare) * nanosPerMs;
        return ms > fullRateMs && context.time < due
          ? pending(self, due)
          : self.pass(self.inner.next(context));
      },
      update(self, context, event) {
        const { progress, lastCallAt, lastSuccessAt, waitingSince } = self.state;
        return self.around(self.inner.update(context, event), {
          progress: trackProgress(progress, event, writes),
          lastCallAt: event.type === 'invoke' ? event.time : lastCallAt,
          lastSuccessAt: event.type === 'ok' ? event.time : lastSuccessAt,
          waitingSince: event.f === awaitRecoveryCall ? event.time : waitingSince,
        });
      },
    },
  );
}
