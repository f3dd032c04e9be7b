// The random streams of a run's operations and faults, and their change to new seeds during the run.

import { Stream } from '../core/random.ts';
import type { RunTime } from '../core/time/run-time.ts';
import type { TestPlan } from './state/test-plan.ts';

export interface RunStreams extends Disposable {
  readonly operations: Stream;
  readonly faults: Stream;
}

/** Call this when the history begins, since the times of new seeds count from there. */
export function runStreams(plan: TestPlan, time: RunTime): RunStreams {
  const { summary, salt, reseeds = [], script } = plan;
  const operations = Stream.of(summary.seed, salt);
  const cancels = reseeds.map(({ seed, atMs }) =>
    time.timers.after(atMs, () => {
      salt?.change(seed);
      time.reseed?.(seed);
    }),
  );
  return {
    operations,
    // Listed faults keep their targets and amounts.
    faults: script?.replaces === 'timed faults' ? Stream.of(summary.seed) : operations,
    [Symbol.dispose]() {
      for (const cancel of cancels) cancel();
      salt?.reset();
    },
  };
}
