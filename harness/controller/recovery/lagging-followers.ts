// What the healed cluster still owes: each node that kept up before the faults must reach the index that was committed at the last heal.

import { nanosPerMs } from '../../core/time/clock.ts';
import type { LogPositions, NodePosition, SeenPositions } from './positions.ts';

/** A node that is this far behind the others still keeps up. Samples are about a second apart. */
const maxLagNanos = 900 * nanosPerMs;

/** On the history's clock. */
export interface FaultTimes {
  readonly warmUpEndsAt: number;
  readonly healedAt: number;
}

/** A node that has not been seen to catch up. */
export interface Lag {
  readonly node: string;
  /** The highest index that it is known to have reached; 0 if none is known. */
  readonly index: number;
  readonly owed: number;
  /** When it last showed an index. */
  readonly seenAt: number;
}

export function lagsIn({ source, logs, cutOffReason }: SeenPositions, times: FaultTimes): readonly Lag[] {
  // Messages show an index whenever it changes, whereas an old status says nothing about the present.
  const knownSince = source === 'messages' && cutOffReason === undefined ? -Infinity : times.healedAt;
  return logs.filter(showsFollowers).flatMap((log) => lagsInLog(log, knownSince, times));
}

function lagsInLog(log: LogPositions, knownSince: number, times: FaultTimes): readonly Lag[] {
  const byNode = Map.groupBy(log, ({ node }) => node);
  const lastPositions = [...byNode.values()].flatMap((own) => own.slice(-1));
  // A failover may have discarded entries, which is for the workload's checker to report.
  const surviving = maxIndex(lastPositions.filter(({ time }) => time >= times.healedAt));
  const owed = Math.min(maxCommitted(log, times.healedAt), surviving);
  return [...byNode].flatMap(([node, own]) => {
    const known = own.filter(({ time }) => time >= knownSince);
    const index = maxIndex(known);
    const hasCaughtUp = known.length > 0 && index >= owed;
    if (hasCaughtUp || !hasKeptUp(own, log, times)) return [];
    return { node, index, owed, seenAt: own.at(-1)?.time ?? -Infinity };
  });
}

/** In some stores, only the leader ever shows an index, so the silence of a former leader means nothing. */
function showsFollowers(log: LogPositions): boolean {
  return log.some(({ isLeading }) => !isLeading);
}

/** A witness never advances, and a delayed replica stays behind on purpose. A short warm-up may have too few samples to show an advance. */
function hasKeptUp(own: LogPositions, log: LogPositions, { warmUpEndsAt, healedAt }: FaultTimes): boolean {
  const hasAdvanced = maxIndex(own.filter(({ time }) => time < healedAt)) > (own[0]?.index ?? Infinity);
  const early = own.filter(({ time }) => time < warmUpEndsAt + maxLagNanos);
  const comparedAt = (early.at(-1)?.time ?? -Infinity) - maxLagNanos;
  return hasAdvanced && maxIndex(early) >= maxCommitted(log, comparedAt);
}

function maxCommitted(log: LogPositions, until: number): number {
  return maxIndex(log.filter(({ time, isCommitted }) => isCommitted && time <= until));
}

function maxIndex(positions: readonly NodePosition[]): number {
  return positions.reduce((max, { index }) => Math.max(max, index), 0);
}
