// A restarted node may answer reads from an old state. It has certainly applied its log once it has acknowledged a write.

import { isWrite } from '../../consistency/lasting-loss.ts';
import { maxOf } from '../../extremes.ts';
import { type FaultCall, faultCalls } from '../../faults/fault-spans.ts';
import type { History } from '../../history/history.ts';
import type { Operation } from '../../history/operation.ts';

export interface SettledRead {
  readonly read: Operation;
  /** Whether its own node had acknowledged a write since the last kill. */
  readonly isOnWriter: boolean;
}

/** Whether a fault ended a process between the write and the read. */
export function isAfterKill(history: History, write: Operation, read: Operation): boolean {
  return killsOf(history).some(
    ({ index, completion }) => completion > write.invokedAt && index < read.completedAt,
  );
}

/** The reads that began after `write` or a later one was acknowledged, with no kill in between. They must be in order. */
export function settledReads(history: History, write: Operation, reads: readonly Operation[]): SettledRead[] {
  const kills = killsOf(history);
  const lastWriteByNode = new Map<string | undefined, number>();
  const settled: SettledRead[] = [];
  let position = write.completedAt;
  for (const read of reads) {
    for (; position < read.invokedAt; position++) {
      const later = writeAcknowledgedAt(history, position);
      if (later !== undefined) lastWriteByNode.set(later.node, later.invokedAt);
    }
    const earlierKills = kills.filter(({ index }) => index < read.completedAt);
    const killedAt = maxOf(earlierKills.map(({ completion }) => completion));
    const writers = [...lastWriteByNode].filter(([, at]) => at > killedAt).map(([node]) => node);
    if (writers.length > 0) settled.push({ read, isOnWriter: writers.includes(read.node) });
  }
  return settled;
}

function killsOf(history: History): FaultCall[] {
  return faultCalls(history).filter(({ outcome }) =>
    Object.values(outcome.evidence.nodes ?? {}).some(({ now }) => now === 'dead'),
  );
}

function writeAcknowledgedAt(history: History, position: number): Operation | undefined {
  if (history.type(position) !== 'ok' || history.isNemesis(position)) return undefined;
  const operation = history.operation(history.partner(position));
  return operation !== undefined && isWrite(operation) ? operation : undefined;
}
