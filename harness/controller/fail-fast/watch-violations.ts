// Starts the checks with which --fail-fast stops a run for something other than a wrong result.

import type { Op } from '../../../checkers/history/operation.ts';
import { traitsOf } from '../../core/environment-traits.ts';
import { forbiddenPatterns } from '../../core/system-roles.ts';
import { adds } from '../../facts/additions.ts';
import { isHeldToRaft } from '../../facts/raft-roles.ts';
import type { AssertionObserver } from '../observers/assertions/observe-assertions.ts';
import type { Observers } from '../observers/observers.ts';
import type { RunningTest } from '../state/running-test.ts';
import { BreachWatch } from './watch-breaches.ts';
import { hasInternalChecks, type Internals, InternalsWatch } from './watch-internals.ts';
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
  const internals = watchInternals(test, assertions, options.samples);
  const breaches = hasRaftStop && isHeldToRaft(summary) ? new BreachWatch({ ...options, raft }) : undefined;
  const majority = hasRaftStop && owesService ? new MajorityWatch(options) : undefined;
  return {
    observe(op) {
      for (const watch of [internals, breaches, majority]) watch?.observe(op);
    },
    stop: () => breaches?.stop(),
  };
}

function watchInternals(
  { plan, environment, state }: RunningTest,
  assertions: AssertionObserver,
  samples: Internals['samples'],
): InternalsWatch | undefined {
  if (plan.failFast !== true || !hasInternalChecks(plan.system)) return undefined;
  return new InternalsWatch({
    nodes: environment.nodes,
    neverLogged: forbiddenPatterns(plan.system, plan.summary.nodes),
    allow: plan.summary.allow ?? [],
    known: plan.continueAfter ?? [],
    history: () => state.history(),
    samples,
    exits: () => state.crashes,
    assertions: assertions.peek,
    onViolation: (sentence) => state.endForViolation(sentence),
  });
}
