// The observers of a run. To add one, implement `Observer` in a directory of its own, and list it here.

import type { RunningTest } from '../state/running-test.ts';
import { type AssertionObserver, observeAssertions } from './assertions/observe-assertions.ts';
import { observeExceptions } from './exceptions/observe-exceptions.ts';
import { observeLeaders } from './leaders/observe-leaders.ts';
import { observeLogs } from './logs/observe-logs.ts';
import { observeData } from './observe-data.ts';
import { observeFailoverMessages, observeSettings, observeUsage } from './observe-usage.ts';
import type { Observer } from './observer.ts';
import { RaftWatch } from './raft/raft-watch.ts';
import { slowingTimer } from './slowing-timer.ts';
import { observeStatus, type StatusObserver } from './status/observe-status.ts';

/** All observers as one, and those that other parts of the controller consult. */
export interface Observers extends Required<Omit<Observer, 'finish'>> {
  readonly status: StatusObserver;
  readonly assertions: AssertionObserver;
  readonly raft: RaftWatch;
  /** Adds what they have seen to the run's state. */
  finish(): Promise<void>;
}

export function createObservers(test: RunningTest): Observers {
  // In the Linux simulator, observers poll less often while a run waits for hours.
  const slowing = test.plan.environment.systemCalls && slowingTimer(test.time);
  const status = observeStatus(test, slowing ?? test.time);
  const assertions = observeAssertions(test);
  const raft = new RaftWatch(test);
  // They are always called in this order, on which a simulated run depends.
  const all: readonly Observer[] = [
    slowing ?? {},
    observeUsage(test),
    observeFailoverMessages(test),
    observeLeaders(test, slowing ?? test.time),
    status,
    assertions,
    observeExceptions(test),
    raft,
    observeLogs(test, slowing),
    observeData(test),
    observeSettings(test),
  ];
  const callAll = (stage: 'beforeStart' | 'afterHeal' | 'beforeStop' | 'afterStop') => async () => {
    for (const observer of all) await observer[stage]?.();
  };
  return {
    status,
    assertions,
    raft,
    beforeStart: callAll('beforeStart'),
    beforeOperations(operations) {
      for (const observer of all) observer.beforeOperations?.(operations);
    },
    observe(op) {
      for (const observer of all) observer.observe?.(op);
    },
    afterOperations() {
      for (const observer of all) observer.afterOperations?.();
    },
    afterHeal: callAll('afterHeal'),
    beforeStop: callAll('beforeStop'),
    afterStop: callAll('afterStop'),
    async finish() {
      for (const observer of all) {
        const { facts, recordings } = (await observer.finish?.()) ?? {};
        Object.assign(test.state.seen, facts);
        Object.assign(test.state.recordings, recordings);
      }
    },
  };
}
