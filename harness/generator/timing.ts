// Combinators that control when calls are made. Rates apply to the whole generator, not to each thread.

import type { Stream } from '../core/random.ts';
import { nanosPerMs } from '../core/time/clock.ts';
import { earlier, exhausted, type OpGenerator, pending, type Wrapper, wrapper } from './generator.ts';
import { none } from './sources.ts';

/**
 * The maximum backlog that a generator catches up on, in nanoseconds. Catching up compensates for late timers and harness
 * pauses, so that the mean rate holds. Longer delays, caused by a slow system, are dropped, or else a burst would follow
 * every outage.
 */
const CATCH_UP = 100 * nanosPerMs;

/**
 * Random gaps between calls, uniform from 0 to twice the mean. The first call is made at once. The inner generator is asked only
 * when a call is due, since asking it at every event is more expensive than the calls; its end is noticed one gap late.
 */
export function stagger(meanIntervalMs: number, stream: Stream): Wrapper {
  const span = Math.round(2 * meanIntervalMs * nanosPerMs);
  return paced((n) => stream.integer(n, span + 1), false);
}

/** Equal gaps between calls. The first call is made at once. */
export function delay(intervalMs: number): Wrapper {
  return paced(() => intervalMs * nanosPerMs, true);
}

interface Schedule {
  /** The number of the next call. */
  readonly n: number;
  readonly due: number | undefined;
}

/**
 * `gap`: nanoseconds between call `n` and the next. `asksEarly`: the inner generator is asked before its next call is due, so that
 * its end is noticed at once.
 */
function paced(gap: (n: number) => number, asksEarly: boolean): Wrapper {
  return wrapper<Schedule>(
    { n: 0, due: undefined },
    {
      next(self, context) {
        const { n, due } = self.state;
        if (due !== undefined && context.time < due && !asksEarly) return pending(self, due);
        const next = self.inner.next(context);
        if (next.kind !== 'op') return self.pass(next);
        const earliest = Math.max(next.op.time, context.time);
        const time = Math.max(earliest, due ?? earliest);
        // The next gap starts at the time that was due, not at the time when the harness was ready.
        const start = Math.max(due ?? time, time - CATCH_UP);
        return self.pass(next, { n: n + 1, due: start + gap(n) }, { ...next.op, time });
      },
    },
  );
}

/** Makes no call for this long after it is first asked. Used between other generators. */
export function sleep(durationMs: number): OpGenerator {
  const self: OpGenerator = {
    next: (context) => sleepUntil(context.time + durationMs * nanosPerMs).next(context),
    update: () => self,
  };
  return self;
}

function sleepUntil(time: number): OpGenerator {
  const self: OpGenerator = {
    next: (context) => (context.time >= time ? exhausted : pending(self, time)),
    update: () => self,
  };
  return self;
}

/** Ends this long after its first call. `onTimeout` follows if the generator had not ended by then. */
export function timeLimit(durationMs: number | (() => number), onTimeout: OpGenerator = none): Wrapper {
  const duration = () => (typeof durationMs === 'number' ? durationMs : durationMs()) * nanosPerMs;
  return wrapper(Infinity, {
    next(self, context) {
      const deadline = self.state;
      if (context.time >= deadline) return onTimeout.next(context);
      const next = self.inner.next(context);
      if (next.kind === 'exhausted') return exhausted;
      if (next.kind === 'pending') return pending(self.around(next.rest), earlier(next.until, deadline));
      const time = Math.max(next.op.time, context.time);
      // Not exhausted yet: an event may lead to an earlier call.
      if (time >= deadline) return pending(self.around(next.kept ?? self.inner), deadline);
      return self.pass(next, deadline === Infinity ? time + duration() : deadline);
    },
  });
}
