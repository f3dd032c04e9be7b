import { expect, test } from 'vitest';
import type { RaftEvent } from '../../../../checkers/raft/events.ts';
import { EventLog } from './event-log.ts';
import { followLogs, mergeLogs } from './merge-logs.ts';

function logOf(events: readonly RaftEvent[]): EventLog {
  const log = new EventLog();
  for (const event of events) log.add(event);
  return log;
}

const start = (node: string, time: number): RaftEvent => ({ kind: 'start', time, node });

test('events come back unchanged and repeatedly, also with more distinct values than are interned', () => {
  const indexes = [-1, 0, 21, 22, 2 ** 31, 2 ** 48 - 1, 2 ** 48, Number.MAX_SAFE_INTEGER];
  const events = Array.from(
    { length: 9_000 },
    (_, i): RaftEvent => ({
      kind: 'send',
      time: (i - 5) * 1e10,
      node: 'n1',
      peer: 'n2',
      message: {
        type: 'append',
        term: i,
        id: `é${i}`,
        outline: `名${i}`,
        commit: 4_000 - i,
        prev: { index: indexes[i % indexes.length] ?? 0, term: 1 },
        entries:
          i < 5_000
            ? []
            : [
                { term: 1, hash: '' },
                { term: 2, isConfiguration: true },
              ],
      },
    }),
  );
  const merged = mergeLogs([logOf(events)]);
  expect([...merged]).toEqual(events);
  expect([...merged]).toHaveLength(events.length);
});

test('logs are merged by time, without the events that are added later', () => {
  const first = logOf([start('a', 11), start('a', 13)]);
  const merged = mergeLogs([first, logOf([start('b', 11), start('b', 12)])], 10);
  first.add(start('a', 14));
  expect([...merged]).toEqual([start('a', 1), start('b', 1), start('b', 2), start('a', 3)]);
});

test('following a log yields each event once, also those that are added later', () => {
  const log = logOf([start('a', 1)]);
  const next = followLogs([log]);
  expect([next(), next()]).toEqual([start('a', 1), undefined]);
  log.add(start('a', 2));
  expect([next(), next()]).toEqual([start('a', 2), undefined]);
});
