// Waits at the end of a run for the nodes whose index is behind, and records those that stay there or cannot be seen.

import { catchUpWaitMs, pauseShare } from '../../core/catch-up-wait.ts';
import { type Clock, nanosPerMs, type Timer } from '../../core/time/clock.ts';
import type { LaggingFollower, UnseenFollower } from '../../facts/recorded-facts.ts';
import type { Timeline } from '../../verdict/live.ts';
import { type Lag, lagsIn } from './lagging-followers.ts';
import type { SeenPositions } from './positions.ts';

export interface Followers {
  readonly timeline: Timeline;
  /** The clock of the history. */
  readonly clock: Clock;
  readonly timer: Timer;
  readonly finalTimeoutMs: number;
  /** What the run has cost so far, where time is virtual. */
  readonly systemCalls?: (() => number) | undefined;
  readonly positions: () => SeenPositions;
  /** Asks the nodes for their positions. */
  readonly refresh: () => Promise<void>;
  /** Makes one more write, outside of the history. */
  readonly write: () => Promise<void>;
  readonly isAwaited: (node: string) => boolean;
}

export interface FollowersAtEnd {
  readonly lagging: readonly LaggingFollower[];
  readonly unseen: readonly UnseenFollower[];
}

/** The last time that a node advanced, with the cost and the lags at that time. */
interface Progress {
  readonly time: number;
  readonly systemCalls: number;
  readonly lags: readonly Lag[];
}

/** The share of the final timeout after which a silent follower gets its first write. */
const silentShare = 0.25;

const nobody: FollowersAtEnd = { lagging: [], unseen: [] };

/** Returns no node if it is interrupted. */
export async function awaitFollowers(followers: Followers, signal: AbortSignal): Promise<FollowersAtEnd> {
  const { timeline, clock, timer, finalTimeoutMs, isAwaited } = followers;
  if (timeline.healIndex === Infinity) return nobody;
  const healedAt = timeline.history.time(timeline.healIndex);
  let progress: Progress | undefined;
  let writeAtMs = silentShare * finalTimeoutMs;
  while (!signal.aborted) {
    const seen = followers.positions();
    const lags = lagsIn(seen, healedAt).filter(({ node }) => isAwaited(node));
    if (lags.length === 0) return nobody;
    if (seen.cutOffReason !== undefined) return { lagging: [], unseen: asUnseen(lags, seen) };
    const [now, calls] = [clock.now(), followers.systemCalls?.()];
    if (progress === undefined || hasAdvanced(lags, progress.lags))
      progress = { time: now, systemCalls: calls ?? 0, lags };
    const waitedMs = (now - progress.time) / nanosPerMs;
    const spent = calls === undefined ? undefined : { waitedMs, systemCalls: calls - progress.systemCalls };
    const leftMs = catchUpWaitMs(finalTimeoutMs, spent) - waitedMs;
    if (leftMs <= 0) return atEndOfWait(lags, seen, progress.time, now);
    // A follower may have caught up by a snapshot that went unseen, and only an entry after that gets a reply with an index.
    const silentSince = progress.time;
    const isSilent = seen.source === 'messages' && lags.some(({ seenAt }) => seenAt <= silentSince);
    if (isSilent && waitedMs >= writeAtMs) {
      // A snapshot that is still to come may contain this write.
      writeAtMs = 2 * waitedMs;
      await followers.write();
    }
    const pauseMs = Math.min(leftMs, (pauseShare * (now - healedAt)) / nanosPerMs);
    await timer.sleep(Math.max(1, Math.ceil(pauseMs)), signal);
    if (!signal.aborted) await followers.refresh();
  }
  return nobody;
}

function hasAdvanced(lags: readonly Lag[], earlier: readonly Lag[]): boolean {
  const indexSumOf = (node: string, all: readonly Lag[]): number =>
    all.reduce((sum, lag) => sum + (lag.node === node ? lag.index : 0), 0);
  // A node has one index for each Raft group.
  return lags.some(({ node }) => indexSumOf(node, lags) > indexSumOf(node, earlier));
}

/** A node that showed no index in the second half of the wait may have caught up since. */
function atEndOfWait(lags: readonly Lag[], seen: SeenPositions, from: number, to: number): FollowersAtEnd {
  const isShown = ({ seenAt }: Lag): boolean => seenAt >= (from + to) / 2;
  const waitedMs = Math.floor((to - from) / nanosPerMs);
  const silent = lags.filter((lag) => !isShown(lag));
  return {
    lagging: lags.filter(isShown).map(({ node, index, owed }) => ({ node, index, owed, waitedMs })),
    unseen: asUnseen(silent, seen),
  };
}

function asUnseen(lags: readonly Lag[], { source, cutOffReason }: SeenPositions): readonly UnseenFollower[] {
  return lags.map(({ node }) => ({ node, source, ...(cutOffReason !== undefined && { cutOffReason }) }));
}
