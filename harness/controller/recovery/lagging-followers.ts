// What the healed cluster still owes: each node with a log must reach the index that was committed at the last heal.

import type { LogPositions, NodePosition, SeenPositions } from './positions.ts';

/** A node that has not been seen to catch up. */
export interface Lag {
  readonly node: string;
  /** The highest index that it is known to have reached; 0 if none is known. */
  readonly index: number;
  readonly owed: number;
  /** When it last showed an index. */
  readonly seenAt: number;
}

/** `healedAt` is on the history's clock. */
export function lagsIn({ source, logs, cutOffReason }: SeenPositions, healedAt: number): readonly Lag[] {
  // Messages show an index whenever it changes, whereas an old status says nothing about the present.
  const knownSince = source === 'messages' && cutOffReason === undefined ? -Infinity : healedAt;
  return logs.filter(showsFollowers).flatMap((log) => lagsInLog(log, knownSince, healedAt));
}

function lagsInLog(log: LogPositions, knownSince: number, healedAt: number): readonly Lag[] {
  const byNode = Map.groupBy(log, ({ node }) => node);
  const lastPositions = [...byNode.values()].flatMap((own) => own.slice(-1));
  // A failover may have discarded entries, which is for the workload's checker to report.
  const surviving = maxIndex(lastPositions.filter(({ time }) => time >= healedAt));
  const committed = maxIndex(log.filter(({ time, isCommitted }) => isCommitted && time <= healedAt));
  const owed = Math.min(committed, surviving);
  return [...byNode].flatMap(([node, own]) => {
    const known = own.filter(({ time }) => time >= knownSince);
    const index = maxIndex(known);
    if (known.length > 0 && index >= owed) return [];
    return { node, index, owed, seenAt: own.at(-1)?.time ?? -Infinity };
  });
}

/** In some stores, only the leader ever shows an index, so the silence of a former leader means nothing. */
function showsFollowers(log: LogPositions): boolean {
  return log.some(({ isLeading }) => !isLeading);
}

function maxIndex(positions: readonly NodePosition[]): number {
  return positions.reduce((max, { index }) => Math.max(max, index), 0);
}
