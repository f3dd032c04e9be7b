// The final polls of the log workload. Every client reads each log from the beginning, and waits at its end until the last acknowledged
// record has been delivered to some client. If that never happens, the final timeout ends the polls.

import type { Op } from '../checkers/history/operation.ts';
import type { Json } from '../checkers/json.ts';
import { exhausted, type OpGenerator, pending, type Thread } from '../harness/generator/generator.ts';

/** After a poll that returned nothing or failed. */
const retryNanos = 0.1e9;
/** Once a log is delivered, a client gives up after this many failures in a row: followers of some stores refuse all polls. */
const maxFailures = 10;

/** Offsets, and values for stores whose `send` returns no offset. The workload sends increasing integers. */
interface HighWater {
  readonly offset: number;
  readonly value: number;
}

interface Delivery {
  readonly acknowledged: HighWater;
  readonly delivered: HighWater;
}

/** The position of one client in one log. */
interface Cursor {
  readonly key: string;
  readonly offset: number;
  /** The earliest time of its next poll. */
  readonly time: number;
  readonly isAtEnd: boolean;
  readonly failures: number;
}

interface State {
  readonly logs: ReadonlyMap<string, Delivery>;
  /** A client is absent until its first final poll. */
  readonly cursors: ReadonlyMap<Thread, readonly Cursor[]>;
  /** The send of each process that is in progress: its completion has the offset in place of the value. */
  readonly sending: ReadonlyMap<Op['process'], number>;
}

/** Needs the events of the earlier phases. */
export function finalPolls(keys: readonly string[]): OpGenerator {
  const nothing = { offset: -1, value: -1 };
  const logs = new Map(keys.map((key) => [key, { acknowledged: nothing, delivered: nothing }]));
  return pollsFrom({ logs, cursors: new Map(), sending: new Map() });
}

function pollsFrom(state: State): OpGenerator {
  const self: OpGenerator = {
    next({ threads, free }) {
      const open = (thread: Thread) => cursorsOf(state, thread).filter((cursor) => !isDone(state, cursor));
      const polls = free.flatMap((thread) => open(thread).map((cursor) => ({ thread, ...cursor })));
      const [first] = polls.sort((a, b) => a.time - b.time);
      if (first === undefined)
        return threads.some((thread) => open(thread).length > 0) ? pending(self, Infinity) : exhausted;
      const { thread, time, key, offset } = first;
      const rest = pollsFrom(withCursors(state, thread, cursorsOf(state, thread)));
      return { kind: 'op', op: { time, thread, call: { f: 'poll', key, value: offset } }, rest };
    },
    update({ threadOf }, event) {
      if (event.f === 'send') return pollsFrom(afterSend(state, event));
      if (event.f !== 'poll' || event.type === 'invoke') return self;
      return pollsFrom(afterPoll(state, event, threadOf(event.process)));
    },
  };
  return self;
}

function cursorsOf({ logs, cursors }: State, thread: Thread): readonly Cursor[] {
  const start = { offset: 0, time: 0, isAtEnd: false, failures: 0 };
  return cursors.get(thread) ?? Array.from(logs.keys(), (key) => ({ key, ...start }));
}

function withCursors(state: State, thread: Thread, cursors: readonly Cursor[]): State {
  return { ...state, cursors: new Map(state.cursors).set(thread, cursors) };
}

function isDone({ logs }: State, { key, isAtEnd, failures }: Cursor): boolean {
  const { acknowledged, delivered } = logs.get(key) as Delivery;
  const isDelivered = delivered.offset >= acknowledged.offset && delivered.value >= acknowledged.value;
  return isDelivered && (isAtEnd || failures >= maxFailures);
}

function afterSend(state: State, { type, process, key = '', value }: Op): State {
  const sending = new Map(state.sending);
  if (type === 'invoke') return { ...state, sending: sending.set(process, Number(value)) };
  const record: Json = typeof value === 'number' ? [value, null] : [null, sending.get(process) ?? null];
  sending.delete(process);
  return { ...(type === 'ok' ? raise(state, key, 'acknowledged', [record]) : state), sending };
}

function afterPoll(before: State, { type, key = '', value, time }: Op, thread: Thread): State {
  const isOk = type === 'ok';
  const state = isOk && Array.isArray(value) ? raise(before, key, 'delivered', value) : before;
  const cursors = state.cursors.get(thread)?.map((cursor): Cursor => {
    if (cursor.key !== key) return cursor;
    if (!isOk) return { ...cursor, time: time + retryNanos, failures: cursor.failures + 1 };
    const offset = Math.max(cursor.offset, (lastOffset(value) ?? -1) + 1);
    const isAtEnd = offset === cursor.offset;
    return { key, offset, time: isAtEnd ? time + retryNanos : time, isAtEnd, failures: 0 };
  });
  return cursors === undefined ? state : withCursors(state, thread, cursors);
}

function raise(state: State, key: string, mark: keyof Delivery, records: readonly Json[]): State {
  const log = state.logs.get(key);
  if (log === undefined) return state;
  const max = (field: 0 | 1, start: number): number =>
    records.reduce((highest: number, record) => Math.max(highest, numberIn(record, field) ?? -1), start);
  const raised = { offset: max(0, log[mark].offset), value: max(1, log[mark].value) };
  return { ...state, logs: new Map(state.logs).set(key, { ...log, [mark]: raised }) };
}

/** The offset of the last record in the result of a poll. */
export function lastOffset(records: Json | undefined): number | undefined {
  return Array.isArray(records) ? numberIn((records as readonly Json[]).at(-1), 0) : undefined;
}

function numberIn(record: Json | undefined, field: 0 | 1): number | undefined {
  const found = Array.isArray(record) ? (record as readonly Json[])[field] : undefined;
  return typeof found === 'number' ? found : undefined;
}
