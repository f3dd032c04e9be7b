// Runs the controller's wait for a drawn follower whose position shows in its status, or only in its Raft messages.

import { awaitFollowers } from '../../controller/recovery/await-followers.ts';
import {
  positionsInMessages,
  positionsInStatus,
  type SeenPositions,
} from '../../controller/recovery/positions.ts';
import { bytesPerSystemCall } from '../../core/catch-up-wait.ts';
import { nanosPerMs, nanosPerSecond } from '../../core/time/clock.ts';
import type { StatusSample } from '../../facts/status-lines.ts';
import { recorderOf } from './drawn-messages.ts';
import { conclude, type Ending, faults, runOf, startOfFinalPhase } from './drawn-run.ts';
import { answersAt, costUntil, type Follower, finalAt, finalTimeoutMs, leaderIndexAt } from './followers.ts';

export async function waitForPosition(follower: Follower, source: 'status' | 'messages'): Promise<Ending> {
  let now = finalAt * nanosPerSecond;
  const seconds = (): number => now / nanosPerSecond;
  const timer = { now: () => now, sleep: async (ms: number) => void (now += ms * nanosPerMs) };
  const samples = Array.from({ length: finalAt + 1 }, (_, second) => samplesAt(second, follower)).flat();
  const recordingUntil = recorderOf(follower);
  const positions = (): SeenPositions => {
    if (source === 'status') return { source, logs: positionsInStatus(samples) };
    const { events, cutOffReason } = recordingUntil(seconds());
    return { source, logs: positionsInMessages(events), cutOffReason };
  };
  const systemCalls = (): number => {
    const cost = costUntil(seconds(), follower);
    // Only the network of a Raft store is watched.
    return cost.systemCalls + (source === 'messages' ? cost.bytes / bytesPerSystemCall : 0);
  };
  const history = [...faults, ...startOfFinalPhase];
  const { lagging, unseen } = await awaitFollowers(
    {
      timeline: runOf(history).timeline,
      clock: timer,
      timer,
      finalTimeoutMs,
      systemCalls,
      positions,
      refresh: async () => void samples.push(...samplesAt(seconds(), follower)),
      write: async () => {},
      isAwaited: () => true,
    },
    new AbortController().signal,
  );
  const facts = { laggingFollowers: lagging, unseenFollowers: unseen };
  return { conclusion: conclude(runOf(history, facts)), endedAt: seconds() };
}

function samplesAt(seconds: number, follower: Follower): readonly StatusSample[] {
  const stamp = { time: seconds * nanosPerSecond, generation: 1, incarnation: 1 };
  const leader = { ...stamp, node: 'n1', role: 'leader', appliedIndex: leaderIndexAt(seconds) };
  const own = {
    ...stamp,
    node: 'n2',
    role: follower.role ?? 'follower',
    appliedIndex: follower.indexAt(seconds),
  };
  return answersAt(seconds, follower) ? [leader, own] : [leader];
}
