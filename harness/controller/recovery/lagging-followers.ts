// The rule for a node's position: one that kept up before the faults must reach what was committed at the last heal.

import { nanosPerMs } from '../../core/time/clock.ts';
import type { LogPositions, NodePosition } from './positions.ts';

/** A node that is this far behind the others still keeps up. Samples are about a second apart. */
const usualLagMs = 900;
/** A sample that was due at the end of the warm-up may arrive a little later. */
const sampleDelayMs = 100;

/** On the history's clock. */
export interface FaultTimes {
  readonly warmUpEndsAt: number;
  readonly healedAt: number;
}

export interface Lag {
  readonly node: string;
  /** Its last known position, and when it was seen there. */
  readonly index: number;
  readonly seenAt: number;
  /** The index that it has to reach. */
  readonly owed: number;
  /** When it first reached the highest position that it has had since the heal. */
  readonly advancedAt: number;
}

export function lagsIn(log: LogPositions, { warmUpEndsAt, healedAt }: FaultTimes): readonly Lag[] {
  const byNode = Map.groupBy(log, ({ node }) => node);
  const lastPositions = [...byNode.values()].flatMap((own) => own.slice(-1));
  const committed = maxCommitted(log, healedAt);
  // A failover may have discarded entries, which the workload's checker judges.
  const owed = Math.min(committed, maxIndex(lastPositions.filter(({ time }) => time >= healedAt)));
  const hasAcknowledgments = log.some(({ isCommitted }) => !isCommitted);
  const lags: Lag[] = [];
  for (const [node, own] of byNode) {
    const before = own.filter(({ time }) => time < healedAt);
    const since = own.filter(({ time }) => time >= healedAt);
    // Messages show a position whenever it changes, whereas an old status says nothing about the present.
    const last = (hasAcknowledgments ? own : since).at(-1);
    const highest = Math.max(maxIndex(since), last?.index ?? 0);
    if (last === undefined || highest >= owed || !hasKeptUp(before, log, warmUpEndsAt)) continue;
    const advancedAt = since.find(({ index }) => index === highest)?.time ?? last.time;
    lags.push({ node, index: last.index, seenAt: last.time, owed, advancedAt });
  }
  return lags;
}

/** For positions that end early. If that was before the heal, a node owes what was committed shortly before their end. */
export function lagsAtCutOff(log: LogPositions, times: FaultTimes): readonly Lag[] {
  const endsAt = log.at(-1)?.time ?? 0;
  return lagsIn(log, { ...times, healedAt: Math.min(times.healedAt, endsAt - usualLagMs * nanosPerMs) });
}

/** In some stores, only the leader ever shows a position, so the silence of the others means nothing. */
export function showsFollowers(logs: readonly LogPositions[]): boolean {
  return logs.some((log) => log.some(({ isLeading }) => !isLeading));
}

/** The nodes that have shown a position, but only before that time. */
export function nodesUnshownSince(logs: readonly LogPositions[], since: number): readonly string[] {
  const byNode = Map.groupBy(logs.flat(), ({ node }) => node);
  return [...byNode].filter(([, own]) => own.every(({ time }) => time < since)).map(([node]) => node);
}

/** A witness never advances, and a delayed replica stays behind on purpose. A short warm-up may have too few samples to show an advance. */
function hasKeptUp(own: LogPositions, log: LogPositions, warmUpEndsAt: number): boolean {
  const last = own.findLast(({ time }) => time <= warmUpEndsAt + sampleDelayMs * nanosPerMs);
  const wasBehind = last !== undefined && last.index < maxCommitted(log, last.time - usualLagMs * nanosPerMs);
  return !wasBehind && maxIndex(own) > (own[0]?.index ?? Infinity);
}

function maxCommitted(log: LogPositions, until: number): number {
  return maxIndex(log.filter(({ time, isCommitted }) => isCommitted && time <= until));
}

function maxIndex(positions: readonly NodePosition[]): number {
  return positions.reduce((max, { index }) => Math.max(max, index), 0);
}
