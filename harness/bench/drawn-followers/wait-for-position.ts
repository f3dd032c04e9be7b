// Runs the controller's wait for a drawn follower whose position shows in its status, or only in its Raft messages.

import { awaitFollowers, type SeenPositions } from '../../controller/recovery/await-followers.ts';
import { positionsInMessages, positionsInStatus } from '../../controller/recovery/positions.ts';
import { findRetryLoop, isCutOffByLoop } from '../../controller/recovery/retry-loops.ts';
import { lastSignOfLag } from '../../controller/recovery/signs-of-lag.ts';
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
  const events = () => (source === 'status' ? [] : recordingUntil(seconds()).events);
  const positions = (): SeenPositions => {
    if (source === 'status') return { source, logs: positionsInStatus(samples) };
    const recording = recordingUntil(seconds());
    const { cutOffReason } = recording;
    return {
      source,
      logs: positionsInMessages(events()),
      cutOffReason,
      isCutOffByLoop: isCutOffByLoop(recording),
    };
  };
  const history = [...faults, ...startOfFinalPhase];
  const { lagging, unchecked } = await awaitFollowers(
    {
      timeline: runOf(history).timeline,
      clock: timer,
      timer,
      finalTimeoutMs,
      hasVirtualTime: true,
      systemCalls: () => costUntil(seconds(), follower).systemCalls,
      positions,
      retryLoopOf: (node, since) => findRetryLoop(events(), node, since, finalTimeoutMs),
      lastSignOf: (lag) => lastSignOfLag(events(), lag),
      bulkDataTo(_, since) {
        const { flood } = follower;
        if (source === 'status' || flood === undefined || flood.perSecond * flood.bytesEach < 100e3)
          return undefined;
        const bytes =
          costUntil(seconds(), follower).bytes - costUntil(since / nanosPerSecond, follower).bytes;
        return { bytes, lastSentAt: Math.min(now, flood.until * nanosPerSecond) };
      },
      refresh: async () => void samples.push(...samplesAt(seconds(), follower)),
      isGone: () => false,
    },
    new AbortController().signal,
  );
  const facts = { laggingFollowers: lagging, uncheckedFollowers: unchecked };
  return { conclusion: conclude(runOf(history, facts)), endedAt: seconds() };
}

function samplesAt(seconds: number, follower: Follower): readonly StatusSample[] {
  const time = seconds * nanosPerSecond;
  const leader = { time, node: 'n1', role: 'leader', appliedIndex: leaderIndexAt(seconds) };
  const own = { time, node: 'n2', appliedIndex: follower.indexAt(seconds) };
  return answersAt(seconds, follower) ? [leader, own] : [leader];
}
