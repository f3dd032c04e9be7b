// Waits at the end of a run for the nodes whose position is behind, and records those that stay there or cannot be seen.

import { timedOutFinalPhase } from '../../../checkers/faults/final-timeout.ts';
import { extendedWaitMs, repairFactors } from '../../core/replica-wait.ts';
import { type Clock, nanosPerMs, type Timer } from '../../core/time/clock.ts';
import type { LaggingFollower, UncheckedFollower } from '../../facts/recorded-facts.ts';
import type { Timeline } from '../../verdict/timeline.ts';
import type { BulkData } from '../observers/raft/bulk-transfers.ts';
import {
  type FaultTimes,
  type Lag,
  lagsAtCutOff,
  lagsIn,
  nodesUnshownSince,
  showsFollowers,
} from './lagging-followers.ts';
import type { LogPositions } from './positions.ts';
import type { RetryLoop } from './retry-loops.ts';

const minPauseMs = 200;
/** A pause, as a share of the wait so far. */
const pauseShare = 1 / 5;

/** Simulating the transfer of this much data costs about as much as a system call. */
const bytesPerSystemCall = 4096;

const silence = 'it no longer showed its position';

export interface SeenPositions {
  readonly source: UncheckedFollower['source'];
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
  readonly retryLoopOf: (node: string, since: number) => RetryLoop | undefined;
  /** When a message last implied that the node is behind. */
  readonly lastSignOf: (lag: Lag) => number;
  readonly bulkDataTo: (node: string, since: number) => BulkData | undefined;
  /** Asks the nodes for their positions. */
  readonly refresh: () => Promise<void>;
  /** Whether waiting for the node is pointless, because it is down or need not come back. */
  readonly isGone: (node: string) => boolean;
}

export interface FollowersAtEnd {
  readonly lagging: readonly LaggingFollower[];
  readonly unchecked: readonly UncheckedFollower[];
}

/** A node that has not been seen to catch up. Its fact is final once no time is left. */
interface Waited {
  readonly fact: LaggingFollower | UncheckedFollower;
  readonly leftMs: number;
}

interface Wait extends Followers, FaultTimes {
  readonly finalAt: number;
  readonly maxWaitMs: (sentBytes: number) => number;
}

/** The wait counts from the final phase or from a node's last advance, as a replica's does. Returns no node if it is interrupted. */
export async function awaitFollowers(followers: Followers, signal: AbortSignal): Promise<FollowersAtEnd> {
  const { timeline, clock, timer, isGone } = followers;
  if (timeline.healIndex === Infinity) return factsOf([]);
  const healedAt = timeline.history.time(timeline.healIndex);
  const startedAt = clock.now();
  const wait: Wait = {
    ...followers,
    warmUpEndsAt: Math.min(timeline.timeOf('main'), healedAt),
    healedAt,
    finalAt: Math.min(timeline.timeOf('final'), startedAt),
    maxWaitMs: maxWaitOf(followers),
  };
  while (!signal.aborted) {
    const open = openNodes(followers.positions(), wait).filter(({ fact }) => !isGone(fact.node));
    const leftMs = Math.max(0, ...open.map((each) => each.leftMs));
    if (leftMs === 0) return factsOf(open);
    const pauseMs = Math.max(minPauseMs, (pauseShare * (clock.now() - startedAt)) / nanosPerMs);
    await timer.sleep(Math.ceil(Math.min(pauseMs, leftMs)), signal);
    if (!signal.aborted) await followers.refresh();
  }
  return factsOf([]);
}

function factsOf(open: readonly Waited[]): FollowersAtEnd {
  const facts = open.map(({ fact }) => fact);
  return {
    lagging: facts.filter((fact) => 'owed' in fact),
    unchecked: facts.filter((fact) => 'source' in fact),
  };
}

function openNodes(seen: SeenPositions, wait: Wait): readonly Waited[] {
  const findLags = seen.isCutOffByLoop ? lagsAtCutOff : lagsIn;
  const lags = seen.logs.flatMap((log) => findLags(log, wait));
  const unshown = nodesUnshownSince(seen.logs, wait.healedAt).filter(
    (node) => !lags.some((lag) => lag.node === node),
  );
  return [...lags.flatMap((lag) => weighLag(lag, seen, wait)), ...weighUnshown(unshown, seen, wait)];
}

/** A node gets the full wait if it has shown a lag since the heal, and its leader is not in a loop. */
function weighLag(lag: Lag, seen: SeenPositions, wait: Wait): readonly Waited[] {
  const { node, index, owed, advancedAt, seenAt } = lag;
  const { cutOffReason, isCutOffByLoop } = seen;
  const { finalTimeoutMs } = wait;
  const since = Math.max(wait.finalAt, advancedAt);
  const msUntil = (time: number): number => Math.max(0, Math.floor((time - since) / nanosPerMs));
  const waitedMs = msUntil(wait.clock.now());
  const signAt = Math.max(seenAt, wait.lastSignOf(lag));
  const { bytes = 0, lastSentAt = -Infinity } = wait.bulkDataTo(node, since) ?? {};
  const shownMs = msUntil(Math.max(signAt, lastSentAt));
  const fact = { node, index, owed, waitedMs, ...(bytes > 0 && { sentBytes: bytes }) };
  if (cutOffReason === undefined) {
    // Bulk data alone may be the snapshot with which the node has caught up. A later sign adds as much time as it took to come.
    const minMs = signAt >= wait.healedAt ? fullWaitMs(wait) : finalTimeoutMs;
    const signsExpireMs = Math.max(minMs, shownMs + Math.max(finalTimeoutMs, shownMs));
    if (waitedMs >= signsExpireMs) return asUnchecked([node], seen, 0);
    // A correct leader may retry for a while too.
    const loop = waitedMs >= finalTimeoutMs ? wait.retryLoopOf(node, since) : undefined;
    if (loop !== undefined) return [{ fact: { ...fact, ...loop }, leftMs: 0 }];
    const leftMs = Math.min(wait.maxWaitMs(bytes), signsExpireMs) - waitedMs;
    if (leftMs > 0 || msUntil(seenAt) >= waitedMs / 2) return [{ fact, leftMs }];
  }
  if (isCutOffByLoop || shownMs >= Math.max(finalTimeoutMs, waitedMs / 2))
    return [{ fact: { ...fact, unseen: cutOffReason ?? silence }, leftMs: 0 }];
  return asUnchecked([node], seen, 0);
}

/** For nodes that have shown no position since the last heal. */
function weighUnshown(nodes: readonly string[], seen: SeenPositions, wait: Wait): readonly Waited[] {
  if (nodes.length === 0) return [];
  // Idle nodes need not send anything.
  if (seen.source === 'messages') return seen.cutOffReason === undefined ? [] : asUnchecked(nodes, seen, 0);
  const fallback = seen.fallback?.();
  if (fallback !== undefined && showsFollowers(fallback.logs))
    return openNodes(fallback, wait).filter(({ fact }) => nodes.includes(fact.node));
  // A node that has just restarted may need a moment to show its index again.
  return asUnchecked(nodes, seen, wait.finalTimeoutMs - (wait.clock.now() - wait.finalAt) / nanosPerMs);
}

function asUnchecked(nodes: readonly string[], seen: SeenPositions, leftMs: number): readonly Waited[] {
  const { logs, source, cutOffReason } = seen;
  if (!showsFollowers(logs)) return [];
  return nodes.map((node) => ({
    fact: { node, source, ...(cutOffReason !== undefined && { cutOffReason }) },
    leftMs,
  }));
}

function fullWaitMs({ finalTimeoutMs, hasVirtualTime }: Followers): number {
  return finalTimeoutMs * repairFactors[hasVirtualTime ? 'virtual' : 'real'];
}

/** Returns a function that gives the length of the wait, which shrinks to the full wait once it is no longer cheap. */
function maxWaitOf(followers: Followers): Wait['maxWaitMs'] {
  const { timeline, systemCalls } = followers;
  const waitMs = fullWaitMs(followers);
  // Final reads that timed out have already had the extension.
  if (systemCalls === undefined || timedOutFinalPhase(timeline.history) !== undefined) return () => waitMs;
  let callsAtStart: number | undefined;
  return (sentBytes) => {
    const calls = systemCalls();
    callsAtStart ??= calls;
    return extendedWaitMs(waitMs, calls - callsAtStart + sentBytes / bytesPerSystemCall);
  };
}
