// Connects the wait for followers to a running test.

import { awaitRecoveryCall } from '../../../checkers/faults/liveness.ts';
import { traitsOf } from '../../core/environment-traits.ts';
import type { Clock } from '../../core/time/clock.ts';
import type { NodeLifecycle } from '../cluster/node-lifecycle.ts';
import type { Observers } from '../observers/observers.ts';
import type { RunningTest } from '../state/running-test.ts';
import { awaitFollowers, type SeenPositions } from './await-followers.ts';
import { positionsInMessages, positionsInStatus } from './positions.ts';
import { findRetryLoop, isCutOffByLoop } from './retry-loops.ts';
import { lastSignOfLag } from './signs-of-lag.ts';

interface Operations {
  /** The clock of the history. */
  readonly clock: Clock;
  readonly extraMs: () => number;
  readonly lifecycle: Pick<NodeLifecycle, 'isGone'>;
}

export async function recordFollowers(
  { plan, time, state }: RunningTest,
  { raft, status }: Observers,
  { clock, extraMs, lifecycle }: Operations,
): Promise<void> {
  const sampler = status.sampler();
  const { declaresRaft, environment } = plan.summary;
  if (sampler === undefined && declaresRaft !== true) return;
  const { timeline, nodeReturns = [] } = state.judgedSoFar();
  // A system that has not recovered is reported as such.
  if (timeline.calls.some(({ f, outcome }) => f === awaitRecoveryCall && outcome.status === 'failed')) return;
  const recording = () => (declaresRaft === true ? raft.peek() : undefined);
  const { hasVirtualTime } = traitsOf(environment);
  const inMessages = (): SeenPositions => {
    const recorded = recording();
    if (recorded === undefined) return { source: 'messages', logs: [] };
    const { events, cutOffReason } = recorded;
    return {
      source: 'messages',
      logs: positionsInMessages(events),
      cutOffReason,
      isCutOffByLoop: isCutOffByLoop(recorded),
    };
  };
  const positions = (): SeenPositions => {
    const logs = positionsInStatus(sampler?.samples ?? []);
    return logs.length === 0 ? inMessages() : { source: 'status', logs, fallback: inMessages };
  };
  const isBack = (node: string): boolean =>
    nodeReturns.some((seen) => seen.node === node && seen.state === 'back');
  const finalTimeoutMs = plan.finalMs + extraMs();
  state.observer.onWaitFor?.('followers to catch up');
  const { lagging, unchecked } = await awaitFollowers(
    {
      timeline,
      clock,
      timer: time,
      finalTimeoutMs,
      hasVirtualTime,
      systemCalls: plan.environment.systemCalls,
      positions,
      retryLoopOf: (node, since) => findRetryLoop(recording()?.events ?? [], node, since, finalTimeoutMs),
      lastSignOf: (lag) => lastSignOfLag(recording()?.events ?? [], lag),
      bulkDataTo: (node, since) => (declaresRaft === true ? raft.bulkDataTo(node, since) : undefined),
      refresh: async () => sampler?.sampleAgain(),
      isGone: (node) => !isBack(node) || lifecycle.isGone(node),
    },
    state.end.signal,
  );
  if (lagging.length > 0) state.seen.laggingFollowers = lagging;
  if (unchecked.length > 0) state.seen.uncheckedFollowers = unchecked;
}
