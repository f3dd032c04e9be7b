// Collects the assertions that the nodes write in the format of the Antithesis SDKs.

import type { Assertion } from '../../../facts/assertions.ts';
import type { RunningTest } from '../../state/running-test.ts';
import { findSaveDirectory, type Observer } from '../observer.ts';
import { AssertionCollector } from './assertion-collector.ts';

export interface AssertionObserver extends Observer {
  /** The assertions so far. */
  readonly peek: () => Promise<readonly Assertion[]>;
}

export function observeAssertions(test: RunningTest): AssertionObserver {
  const { plan, environment, state } = test;
  const collector = new AssertionCollector(plan.system, environment.nodes);
  return {
    peek: () => collector.peek(),
    observe: (op) => collector.observe(op),
    async afterStop() {
      if (findSaveDirectory(test) === undefined) return;
      const collected = await collector.collect();
      if (collected.assertions.length > 0) state.seen.assertions = collected.assertions;
      for (const message of collected.problems) state.problem('assertions', message);
      for (const message of collected.warnings) state.warn(message);
    },
  };
}
