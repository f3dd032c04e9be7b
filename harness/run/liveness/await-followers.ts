// Waits at the end of a run for the nodes whose position is behind, and records those that stay there. The verdict is left to recovery.ts.

import { timedOutFinalPhase } from '../../../checkers/faults/final-timeout.ts';
import { type Clock, nanosPerMs, type Timer } from '../../core/time/clock.ts';
import type { LaggingFollower } from '../verdict/recorded-facts.ts';
import type { Timeline } from '../verdict/timeline.ts';
import { type FutileTraffic, isLoop } from './futile-traffic.ts';
import { type Lag, lagsAtCutOff, lagsIn } from './lagging-followers.ts';
import type { LogPositions } from './positions.ts';
import { extendedWaitMs, repairFactors } from './replica-wait.ts';

const minPauseMs = 200;
/** A pause, as a share of the wait so far. */
const pauseShare = 1 / 5;

export interface SeenPositions {
  readonly logs: readonly LogPositions[];
  /** Why no further ones will be seen, as a clause. */
  readonly cutOffReason?: string | undefined;
  readonly isCutOffByLoop?: boolean;
  /** For the nodes that have shown no position since the last heal, as when a status omits an index of zero. */
  readonly fallback?: () => SeenPositions;
}

export interface Followers {
  readonly timeline: Timeline;
  /** The clock of the history. */
  readonly clock: Clock;
  readonly timer: Timer;
  readonly finalTimeoutMs: number;
  readonly hasVirtualTime: boolean;
  readonly systemCalls?: (() => number) | undefined;
  readonly positions: () => SeenPositions;
  readonly trafficTo: (node: string, since: number) => FutileTraffic;
  /** Asks the nodes for their positions. */
  readonly refresh: () => Promise<void>;
  /** Whether waiting for the node is pointless, because it is down or need not come back. */
  readonly isGone: (node: string) => boolean;
}

interface Waited {
  readonly fact: LaggingFollower;
  readonly leftMs: number;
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
  const measure = ({ node, index, owed, advancedAt, seenAt }: Lag, cutOffReason?: string): Waited => {
    const since = Math.max(finalAt, advancedAt);
    const waitedMs = Math.floor((clock.now() - since) / nanosPerMs);
    const fact = { node, index, owed, waitedMs };
    if (cutOffReason !== undefined) return { fact: { ...fact, unseen: cutOffReason }, leftMs: 0 };
    const traffic = followers.trafficTo(node, since);
    if (isLoop(traffic, { owed, waitedMs, finalTimeoutMs }))
      return { fact: { ...fact, ...traffic }, leftMs: 0 };
    const isSilent = seenAt < (since + clock.now()) / 2;
    return {
      fact: isSilent ? { ...fact, unseen: 'it no longer showed its position' } : fact,
      leftMs: waitMs() - waitedMs,
    };
  };
  const lagsOf = ({ logs, cutOffReason, isCutOffByLoop, fallback }: SeenPositions): readonly Waited[] => {
    const findLags = isCutOffByLoop ? lagsAtCutOff : lagsIn;
    const lags = logs.flatMap((log) => findLags(log, times)).map((lag) => measure(lag, cutOffReason));
    const unshown = nodesUnshownSince(logs, healedAt);
    if (fallback === undefined || unshown.length === 0) return lags;
    return [...lags, ...lagsOf(fallback()).filter(({ fact }) => unshown.includes(fact.node))];
  };
  while (!signal.aborted) {
    const lags = lagsOf(followers.positions()).filter(({ fact }) => !isGone(fact.node));
    const leftMs = Math.max(0, ...lags.map((lag) => lag.leftMs));
    if (leftMs === 0) return lags.map(({ fact }) => fact);
    const pauseMs = Math.max(minPauseMs, (pauseShare * (clock.now() - startedAt)) / nanosPerMs);
    await timer.sleep(Math.ceil(Math.min(pauseMs, leftMs)), signal);
    if (!signal.aborted) await followers.refresh();
  }
  return [];
}

function nodesUnshownSince(logs: readonly LogPositions[], since: number): readonly string[] {
  const lastSeen = new Map(logs.flat().map(({ node, time }) => [node, time]));
  return [...lastSeen].filter(([, time]) => time < since).map(([node]) => node);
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
