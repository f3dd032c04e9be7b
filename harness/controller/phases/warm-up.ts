// The warm-up lasts as planned, and then until the system serves its calls, within a limit.

import { nanosPerMs } from '../../core/time/clock.ts';
import { exhausted, type OpGenerator, pending, wrapper } from '../../generator/generator.ts';
import { sleep } from '../../generator/timing.ts';
import { maxExtraWarmUpMs } from '../../verdict/live.ts';
import type { ScheduleOptions } from './schedule-options.ts';

const pollMs = 200;

export function warmUp({ warmUpMs, isWarmedUp, executor }: ScheduleOptions): OpGenerator {
  // A longer warm-up would delay faults that have fixed times.
  if (isWarmedUp === undefined || executor?.replaces === 'timed faults') return sleep(warmUpMs);
  const deadline = (warmUpMs + maxExtraWarmUpMs) * nanosPerMs;
  return wrapper(0, {
    next(self, context) {
      const next = self.inner.next(context);
      if (next.kind !== 'exhausted') return self.pass(next);
      if (context.time < self.state) return pending(self, self.state);
      if (context.time >= deadline || isWarmedUp()) return exhausted;
      const due = context.time + pollMs * nanosPerMs;
      return pending(self.around(self.inner, due), due);
    },
  })(sleep(warmUpMs));
}
