// Reads several event logs as one, in order of time. Each log keeps its own order, and the first log wins a tie. Pure.

import type { RaftEvent } from '../../../../checkers/raft/events.ts';
import type { EventLog } from './event-log.ts';

interface Cursor {
  readonly log: EventLog;
  index: number;
  readonly end: number;
}

/** The events that the logs have now, with times counted from `origin`. They can be read several times. */
export function mergeLogs(logs: readonly EventLog[], origin = 0): Iterable<RaftEvent> {
  const ranges = logs.map((log) => ({ log, end: log.length }));
  return {
    *[Symbol.iterator]() {
      const cursors = ranges.map(({ log, end }) => ({ log, index: 0, end }));
      for (let event = advance(cursors, origin); event; event = advance(cursors, origin)) yield event;
    },
  };
}

/** Returns a function that takes the next event, if there is one by then. */
export function followLogs(logs: readonly EventLog[]): () => RaftEvent | undefined {
  const cursors = logs.map((log) => ({ log, index: 0, end: Infinity }));
  return () => advance(cursors, 0);
}

function advance(cursors: readonly Cursor[], origin: number): RaftEvent | undefined {
  let earliest: Cursor | undefined;
  for (const cursor of cursors) {
    const { log, index, end } = cursor;
    if (index >= Math.min(end, log.length)) continue;
    if (earliest === undefined || log.timeAt(index) < earliest.log.timeAt(earliest.index)) earliest = cursor;
  }
  return earliest?.log.at(earliest.index++, origin);
}
