// Connects the wait for followers to a running test.

import { awaitRecoveryCall } from '../../../checkers/faults/liveness.ts';
import { traitsOf } from '../../core/environment-traits.ts';
import type { Clock } from '../../core/time/clock.ts';
import type { RunTime } from '../../core/time/run-time.ts';
import type { NodeLifecycle } from '../lifecycle/node-lifecycle.ts';
import type { RaftWatch } from '../raft/raft-watch.ts';
import type { RunState } from '../run-state.ts';
import type { StatusSampler } from '../status/sample-status.ts';
import type { TestPlan } from '../test-plan.ts';
import { awaitFollowers } from './await-followers.ts';
import {
  futileSnapshots,
  type LogPositions,
  positionsInMessages,
  positionsInStatus,
  refusedAppends,
} from './positions.ts';

interface Run {
  readonly plan: TestPlan;
  readonly time: RunTime;
  readonly state: RunState;
  readonly raft: RaftWatch;
}

interface Observers {
  /** The clock of the history. */
  readonly clock: Clock;
  readonly sampler: StatusSampler | undefined;
  readonly extraMs: () => number;
  readonly lifecycle: Pick<NodeLifecycle, 'isGone'>;
}

export async function recordFollowers(
  { plan, time, state, raft }: Run,
  { clock, sampler, extraMs, lifecycle }: Observers,
): Promise<void> {
  const { declaresRaft, environment } = plan.summary;
  if (sampler === undefined && declaresRaft !== true) return;
  const { timeline, nodeReturns = [] } = state.judgedSoFar();
  // A system that has not recovered is reported as such.
  if (timeline.calls.some(({ f, outcome }) => f === awaitRecoveryCall && outcome.status === 'failed')) return;
  const messages = () => (declaresRaft === true ? (raft.peek()?.events ?? []) : []);
  const { hasVirtualTime } = traitsOf(environment);
  // A loop may overflow the recording, whose messages still prove it.
  const recorded = () =>
    declaresRaft === true && hasVirtualTime ? ((raft.peek() ?? raft.recording())?.events ?? []) : messages();
  const positions = (): readonly LogPositions[] => {
    const logs = positionsInStatus(sampler?.samples ?? []);
    return logs.length === 0 ? positionsInMessages(messages()) : logs;
  };
  const isBack = (node: string): boolean =>
    nodeReturns.some((seen) => seen.node === node && seen.state === 'back');
  state.observer.onWaitFor?.('followers to catch up');
  const lagging = await awaitFollowers(
    {
      timeline,
      clock,
      timer: time,
      finalTimeoutMs: plan.finalMs + extraMs(),
      hasVirtualTime,
      systemCalls: plan.environment.systemCalls,
      positions,
      futileSnapshots: (node, since) => futileSnapshots(recorded(), node, since),
      refusals: (node, since) => refusedAppends(recorded(), node, since),
      refresh: async () => sampler?.sampleAgain(),
      isGone: (node) => !isBack(node) || lifecycle.isGone(node),
    },
    state.ending,
  );
  if (lagging.length > 0) state.seen.laggingFollowers = lagging;
}
