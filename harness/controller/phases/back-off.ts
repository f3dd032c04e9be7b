// Slows clients down while nothing succeeds. At the full rate, waiting out an outage would cost more than the test itself.

import { awaitRecoveryCall } from '../../../checkers/faults/liveness.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import { pending, type Wrapper, wrapper } from '../../generator/generator.ts';

/** An ordinary election gets the full load. */
const fullRateMs = 2_000;
/** The gap between calls, as a share of the time without progress. Each doubling of the wait then adds about 140 calls. */
const gapShare = 1 / 200;

/** Needs the events of all threads. */
export const backingOff: Wrapper = wrapper(
  { lastCallAt: 0, lastSuccessAt: 0 },
  {
    next(self, context) {
      const { lastCallAt, lastSuccessAt } = self.state;
      const ms = (lastCallAt - lastSuccessAt) / nanosPerMs;
      const due = lastCallAt + Math.round(ms * gapShare) * nanosPerMs;
      return ms > fullRateMs && context.time < due ? pending(self, due) : self.pass(self.inner.next(context));
    },
    track(state, event) {
      const lastCallAt = event.type === 'invoke' ? event.time : state.lastCallAt;
      // Closing laps have their own pauses.
      const successAt = event.f === awaitRecoveryCall ? Infinity : event.type === 'ok' ? event.time : 0;
      return { lastCallAt, lastSuccessAt: Math.max(state.lastSuccessAt, successAt) };
    },
  },
);
