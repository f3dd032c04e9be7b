// Starts the checks with which --fail-fast stops a run for something other than a wrong result.

import type { Op } from '../../../checkers/history/operation.ts';
import type { Environment } from '../../core/environment.ts';
import { traitsOf } from '../../core/environment-traits.ts';
import { forbiddenPatterns } from '../../core/system-roles.ts';
import { adds } from '../../facts/additions.ts';
import { isHeldToRaft } from '../../facts/raft-roles.ts';
import type { StatusLine } from '../../facts/status-lines.ts';
import { assertionExcuses } from '../../nemesis/files/log-marks.ts';
import type { RunState } from '../state/run-state.ts';
import type { TestPlan } from '../state/test-plan.ts';
import type { AssertionCollector } from './assertions/assertion-collector.ts';
import type { RaftWatch } from './raft/raft-watch.ts';
import { BreachWatch } from './watch-breaches.ts';
import { hasInternalChecks, InternalsWatch } from './watch-internals.ts';
import { MajorityWatch } from './watch-majority.ts';

interface Run {
  readonly plan: TestPlan;
  readonly environment: Environment;
  readonly state: RunState;
  readonly assertions: AssertionCollector;
  readonly raft: RaftWatch;
}

export interface ViolationWatch {
  /** Must receive every event of the history, after it has been recorded. */
  observe(op: Op): void;
  addSample(line: StatusLine): void;
  stop(): void;
}

export function watchViolations(running: Run): ViolationWatch {
  const { plan, state, raft } = running;
  const { summary } = plan;
  const options = {
    known: plan.continueAfter ?? [],
    run: () => state.judgedSoFar(),
    onViolation: (sentence: string) => state.endForViolation(sentence),
  };
  const hasRaftStop = plan.failFast === true && adds(summary, 'raft-stop');
  // In real time, an outage is never a violation.
  const owesService = summary.nodesAvailableWithMajority && traitsOf(summary.environment).hasVirtualTime;
  const internals = watchInternals(running);
  const breaches = hasRaftStop && isHeldToRaft(summary) ? new BreachWatch({ ...options, raft }) : undefined;
  const majority = hasRaftStop && owesService ? new MajorityWatch(options) : undefined;
  return {
    observe(op) {
      for (const watch of [internals, breaches, majority]) watch?.observe(op);
    },
    addSample(line) {
      for (const watch of [internals, breaches]) watch?.addSample(line);
    },
    stop: () => breaches?.stop(),
  };
}

function watchInternals({ plan, environment, state, assertions }: Run): InternalsWatch | undefined {
  if (plan.failFast !== true || !hasInternalChecks(plan.system)) return undefined;
  return new InternalsWatch({
    nodes: environment.nodes,
    neverLogged: forbiddenPatterns(plan.system, plan.summary.nodes),
    allow: plan.summary.allow ?? [],
    known: plan.continueAfter ?? [],
    history: () => state.history(),
    exits: () => state.crashes,
    assertions: () => assertions.peek(assertionExcuses(state.history())),
    onViolation: (sentence) => state.endForViolation(sentence),
  });
}
