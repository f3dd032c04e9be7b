// Starts the checks with which --fail-fast stops a run for something other than a wrong result.

import type { Op } from '../../../checkers/history/operation.ts';
import { traitsOf } from '../../core/environment-traits.ts';
import { adds } from '../../facts/additions.ts';
import { isHeldToRaft } from '../../facts/raft-roles.ts';
import type { Observers } from '../observers/observers.ts';
import type { RunningTest } from '../state/running-test.ts';
import { BreachWatch } from './watch-breaches.ts';
import { hasInternalChecks, InternalsWatch } from './watch-internals.ts';
import { MajorityWatch } from './watch-majority.ts';

export interface ViolationWatch {
  /** Must receive every event of the history, after it has been recorded. */
  observe(op: Op): void;
  stop(): void;
}

export function watchViolations(test: RunningTest, { raft, status, assertions }: Observers): ViolationWatch {
  const { plan, state } = test;
  const { summary } = plan;
  const options = {
    known: plan.continueAfter ?? [],
    run: () => state.judgedSoFar(),
    samples: () => status.sampler()?.samples ?? [],
    onViolation: (sentence: string) => state.endForViolation(sentence),
  };
  const hasRaftStop = plan.failFast === true && adds(summary, 'raft-stop');
  // In real time, an outage is never a violation.
  const owesService = summary.nodesAvailableWithMajority && traitsOf(summary.environment).hasVirtualTime;
  const internals =
    plan.failFast === true && hasInternalChecks(plan.system)
      ? new InternalsWatch(test, { ...options, assertions: assertions.peek })
      : undefined;
  const breaches = hasRaftStop && isHeldToRaft(summary) ? new BreachWatch({ ...options, raft }) : undefined;
  const majority = hasRaftStop && owesService ? new MajorityWatch(options) : undefined;
  return {
    observe(op) {
      for (const watch of [internals, breaches, majority]) watch?.observe(op);
    },
    stop: () => breaches?.stop(),
  };
}
