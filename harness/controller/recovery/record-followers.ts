// Connects the wait for followers to a running test.

import { awaitRecoveryCall } from '../../../checkers/faults/liveness.ts';
import type { RaftEvent } from '../../../checkers/raft/events.ts';
import { bytesPerSystemCall } from '../../core/catch-up-wait.ts';
import { type Clock, nanosPerMs } from '../../core/time/clock.ts';
import type { LaggingFollower } from '../../facts/recorded-facts.ts';
import type { JudgedRun } from '../../verdict/check-run.ts';
import { owesIndex, staleReplicasOf } from '../../verdict/live.ts';
import type { NodeLifecycle } from '../cluster/node-lifecycle.ts';
import type { Observers } from '../observers/observers.ts';
import type { RunningTest } from '../state/running-test.ts';
import { awaitFollowers } from './await-followers.ts';
import { positionsInMessages, positionsInStatus, type SeenPositions } from './positions.ts';
import { type Clients, repeatWrite } from './repeat-write.ts';

interface Operations {
  /** The clock of the history. */
  readonly clock: Clock;
  readonly extraMs: () => number;
  readonly clients: Clients;
  readonly lifecycle: Pick<NodeLifecycle, 'isGone'>;
}

export async function recordFollowers(
  { plan, time, state }: RunningTest,
  { raft, status }: Observers,
  { clock, extraMs, clients, lifecycle }: Operations,
): Promise<void> {
  const sampler = status.sampler();
  const { declaresRaft } = plan.summary;
  if (sampler === undefined && declaresRaft !== true) return;
  const run = state.judgedSoFar();
  const { timeline } = run;
  // A system that has not recovered is reported as such.
  if (timeline.calls.some(({ f, outcome }) => f === awaitRecoveryCall && outcome.status === 'failed')) return;
  const recording = () => (declaresRaft === true ? raft.peek() : undefined);
  const positions = (): SeenPositions => {
    const logs = positionsInStatus(sampler?.samples ?? []);
    if (logs.length > 0) return { source: 'status', logs };
    const { events = [], cutOffReason } = recording() ?? {};
    return { source: 'messages', logs: positionsInMessages(events), cutOffReason };
  };
  const { systemCalls } = plan.environment;
  const owing = nodesThatOwe(run);
  state.observer.onWaitFor?.('followers to catch up');
  const { lagging, unseen } = await awaitFollowers(
    {
      timeline,
      clock,
      timer: time,
      finalTimeoutMs: plan.finalMs + extraMs(),
      systemCalls: systemCalls && (() => systemCalls() + raft.sentBytes() / bytesPerSystemCall),
      positions,
      refresh: async () => sampler?.sampleAgain(),
      write: () => repeatWrite(run, clients, time.timers),
      isAwaited: (node) => owing.includes(node) && !lifecycle.isGone(node),
    },
    state.end.signal,
  );
  if (lagging.length > 0)
    state.seen.laggingFollowers = lagging.map((each) =>
      withSnapshots(each, recording()?.events ?? [], clock),
    );
  if (unseen.length > 0) state.seen.unseenFollowers = unseen;
}

/** A node that is down, or whose final reads stayed stale, is reported as that. */
function nodesThatOwe(run: JudgedRun): readonly string[] {
  const stale = staleReplicasOf(run.timeline.history, run.plan).map(({ node }) => node);
  return (run.nodeReturns ?? [])
    .filter(({ node, state }) => state === 'back' && !stale.includes(node) && owesIndex(node, run))
    .map(({ node }) => node);
}

/** A leader that resends its snapshot forever is a common bug, so the result mentions them. */
function withSnapshots(
  follower: LaggingFollower,
  events: Iterable<RaftEvent>,
  clock: Clock,
): LaggingFollower {
  const since = clock.now() - follower.waitedMs * nanosPerMs;
  let snapshots = 0;
  for (const event of events) {
    const isSnapshot = event.kind === 'receive' && event.message.type === 'snapshot';
    if (isSnapshot && event.node === follower.node && event.time >= since) snapshots++;
  }
  return snapshots === 0 ? follower : { ...follower, snapshots };
}
