// Waits at the end of a run for the nodes whose position is behind, and records those that stay there. The verdict is left to recovery.ts.

import { timedOutFinalPhase } from '../../../checkers/faults/final-timeout.ts';
import { type Clock, nanosPerMs, type Timer } from '../../core/time/clock.ts';
import type { LaggingFollower } from '../verdict/recorded-facts.ts';
import type { Timeline } from '../verdict/timeline.ts';
import { type Lag, lagsIn } from './lagging-followers.ts';
import type { LogPositions } from './positions.ts';
import { extendedWaitMs, repairFactors } from './replica-wait.ts';

const minPauseMs = 200;
/** A pause, as a share of the wait so far. */
const pauseShare = 1 / 5;
/** A node that has got this many snapshots without advancing is not waiting for a timer, so it gets only one final timeout. */
const minFutileSnapshots = 20;
/** Nor is one that refuses appends faster than any leader sends heartbeats. Waiting for it would also take many minutes of CPU time. */
const minRefusalsPerSecond = 200;

export interface Followers {
  readonly timeline: Timeline;
  /** The clock of the history. */
  readonly clock: Clock;
  readonly timer: Timer;
  readonly finalTimeoutMs: number;
  readonly hasVirtualTime: boolean;
  readonly systemCalls?: (() => number) | undefined;
  /** All positions so far, by log. */
  readonly positions: () => readonly LogPositions[];
  /** How many snapshots have not helped the node since that time. */
  readonly futileSnapshots: (node: string, since: number) => number;
  /** How many appends the node has refused since that time. */
  readonly refusals: (node: string, since: number) => number;
  /** Asks the nodes for their positions. */
  readonly refresh: () => Promise<void>;
  /** Whether waiting for the node is pointless, because it is down or need not come back. */
  readonly isGone: (node: string) => boolean;
}

interface Waited {
  readonly fact: LaggingFollower;
  readonly leftMs: number;
  /** Its position was not seen in the second half of the wait, so it may have caught up. */
  readonly isSilent: boolean;
}

/** The wait counts from the final phase or from a node's last advance, as a replica's does. Returns nothing if it is interrupted. */
export async function awaitFollowers(
  followers: Followers,
  signal: AbortSignal,
): Promise<readonly LaggingFollower[]> {
  const { timeline, clock, timer, finalTimeoutMs, isGone } = followers;
  if (timeline.healIndex === Infinity) return [];
  const healedAt = timeline.history.time(timeline.healIndex);
  const times = { warmUpEndsAt: Math.min(timeline.timeOf('main'), healedAt), healedAt };
  const startedAt = clock.now();
  const finalAt = Math.min(timeline.timeOf('final'), startedAt);
  const waitMs = waitOf(followers);
  const measure = (lag: Lag): Waited => {
    const since = Math.max(finalAt, lag.advancedAt);
    const waitedMs = Math.floor((clock.now() - since) / nanosPerMs);
    const loop = waitedMs < finalTimeoutMs ? undefined : loopOf(lag, since, waitedMs, followers);
    return {
      fact: { node: lag.node, index: lag.index, owed: lag.owed, waitedMs, ...loop },
      leftMs: loop ? 0 : waitMs() - waitedMs,
      isSilent: lag.seenAt < (since + clock.now()) / 2,
    };
  };
  while (!signal.aborted) {
    const all = followers.positions().flatMap((log) => lagsIn(log, times));
    const lags = all.filter(({ node }) => !isGone(node)).map(measure);
    const leftMs = Math.max(0, ...lags.map((lag) => lag.leftMs));
    if (leftMs === 0) return lags.filter(({ isSilent }) => !isSilent).map(({ fact }) => fact);
    const pauseMs = Math.max(minPauseMs, (pauseShare * (clock.now() - startedAt)) / nanosPerMs);
    await timer.sleep(Math.ceil(Math.min(pauseMs, leftMs)), signal);
    if (!signal.aborted) await followers.refresh();
  }
  return [];
}

/** The evidence that the node and its leader keep repeating one exchange, if they do. */
function loopOf(
  { node, owed }: Lag,
  since: number,
  waitedMs: number,
  followers: Followers,
): Pick<LaggingFollower, 'snapshots' | 'refusals'> | undefined {
  const snapshots = followers.futileSnapshots(node, since);
  if (snapshots >= minFutileSnapshots) return { snapshots };
  const refusals = followers.refusals(node, since);
  // A correct leader may go back through its whole log, one entry at a time.
  return refusals > 2 * owed + (minRefusalsPerSecond * waitedMs) / 1_000 ? { refusals } : undefined;
}

/** Returns a function that gives the length of the wait, which shrinks once the wait is no longer cheap. */
function waitOf({ timeline, finalTimeoutMs, hasVirtualTime, systemCalls }: Followers): () => number {
  const waitMs = finalTimeoutMs * repairFactors[hasVirtualTime ? 'virtual' : 'real'];
  // Final reads that timed out have already had the extension.
  if (systemCalls === undefined || timedOutFinalPhase(timeline.history) !== undefined) return () => waitMs;
  let callsAtStart: number | undefined;
  return () => {
    const calls = systemCalls();
    callsAtStart ??= calls;
    return extendedWaitMs(waitMs, calls - callsAtStart);
  };
}
