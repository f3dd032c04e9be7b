// Restarted nodes may all answer reads from an old state. Once a write is acknowledged, at least the leader has applied its log.

import { isWrite } from '../../consistency/lasting-loss.ts';
import { maxOf } from '../../extremes.ts';
import { type FaultCall, faultCalls } from '../../faults/fault-spans.ts';
import type { History } from '../../history/history.ts';
import type { Operation } from '../../history/operation.ts';

/** Whether a fault ended a process between the write and the read. */
export function isAfterKill(history: History, write: Operation, read: Operation): boolean {
  return killsOf(history).some(
    ({ index, completion }) => completion > write.invokedAt && index < read.completedAt,
  );
}

/** The reads that began after `write` or a later one was acknowledged, with no kill in between. They must be in order. */
export function settledReads(history: History, write: Operation, reads: readonly Operation[]): Operation[] {
  const kills = killsOf(history);
  const settled: Operation[] = [];
  let lastWriteAt = -Infinity;
  let position = write.completedAt;
  for (const read of reads) {
    for (; position < read.invokedAt; position++)
      lastWriteAt = Math.max(lastWriteAt, writeAcknowledgedAt(history, position)?.invokedAt ?? -Infinity);
    const earlierKills = kills.filter(({ index }) => index < read.completedAt);
    if (lastWriteAt > maxOf(earlierKills.map(({ completion }) => completion))) settled.push(read);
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
