// A file of events whose times go backward may be in the order of its lines, with unreliable clocks, or may be several logs that were
// joined.

import { ABSENT } from '../../history/columns.ts';
import { History, type NewOp } from '../../history/history.ts';
import type { HistoryFileError } from '../../history/history-file-error.ts';
import type { LoadedHistory } from '../../history/history-reader.ts';
import type { Process } from '../../history/operation.ts';
import { answerWord } from '../../readings/questions.ts';
import { sortEvents, type TimedCalls } from '../table/sort-events.ts';
import type { Timestamps } from '../table/timestamps.ts';

type TimeOf = (index: number) => number;

/** What a file of events says about their order. */
export interface RecordedOrder {
  readonly times: Timestamps;
  readonly hasUntimedCalls: boolean;
  /** An index states the order, as in Jepsen's files, whose times often go back a little. */
  readonly hasIndices: boolean;
  /** The lines cannot be in the order of events. */
  readonly hasOnlyTimeOrder: boolean;
  readonly error: (message: string) => HistoryFileError;
}

export function backwardNote(count: number): string {
  return `${count === 1 ? '1 timestamp goes' : `${count} timestamps go`} backward, so line order is used`;
}

/** Its `reread` throws a HistoryFileError if the user has named an order that the file does not have. */
export function askingAboutOrder(loaded: LoadedHistory, order: RecordedOrder): LoadedHistory {
  const { times, hasUntimedCalls, hasIndices, hasOnlyTimeOrder, error } = order;
  const { history, lineOf } = loaded;
  const timeOf: TimeOf = (index) => times.replaced.get(index) ?? history.time(index);
  const refusing = (usable: LoadedHistory, isTimeOrder: boolean, reason: string): LoadedHistory => ({
    ...usable,
    reread: ({ settled }) => {
      if (settled.timeOrder !== isTimeOrder) return usable;
      throw error(
        `--assume ${answerWord('timeOrder', isTimeOrder)} cannot apply, because ${reason}; remove it`,
      );
    },
  });
  if (hasOnlyTimeOrder || loaded.hasWholeOperations === true) {
    const sorted = hasOnlyTimeOrder ? sortedByTime(loaded, timeOf, times) : loaded;
    return refusing(sorted, false, 'only the times give the order of these calls');
  }
  if (hasUntimedCalls) return refusing(loaded, true, 'not every call has a time');
  const first = times.replaced.size === 0 ? undefined : firstBackwardCall(history, timeOf);
  if (first === undefined) return loaded;
  const early = firstEarlyCompletion(history, timeOf);
  if (early !== undefined)
    return refusing(loaded, true, `the call that ends on line ${lineOf?.(early)} begins at a later time`);
  const reread: LoadedHistory['reread'] = (reading) => {
    const isByTime = hasIndices
      ? reading.settled.timeOrder === true
      : reading.assumes('timeOrder', `the time goes backward on line ${lineOf?.(first)}`);
    return isByTime ? sortedByTime(loaded, timeOf, times) : loaded;
  };
  return { ...loaded, reread };
}

function sortedByTime(loaded: LoadedHistory, timeOf: TimeOf, times: Timestamps): LoadedHistory {
  const { history, lineOf, notes } = loaded;
  const isExact = times.inexact === 0;
  const ops = inTimeOrder(history, isExact ? timeOf : ranksOf(history, timeOf));
  return {
    ...loaded,
    history: History.of(ops.map(({ op }) => (isExact ? op : { ...op, time: 0 }))),
    lineOf: (event) => lineOf?.(ops[event]?.index ?? 0) ?? 0,
    notes: [
      ...notes.filter((note) => note !== backwardNote(times.backward)),
      'the events are sorted by their times',
    ],
  };
}

/** Integers in the order of the times, which is all that sorting needs. */
function ranksOf({ length }: History, timeOf: TimeOf): TimeOf {
  const sorted = Float64Array.from({ length }, (_, index) => timeOf(index)).sort();
  const ranks = new Map(sorted.entries().map(([rank, time]) => [time, rank]));
  return (index) => ranks.get(timeOf(index))!;
}

/** The first completion that is earlier than its invocation. */
function firstEarlyCompletion(history: History, timeOf: TimeOf): number | undefined {
  for (let index = 0; index < history.length; index++)
    if (isClientCompletion(history, index) && timeOf(index) < timeOf(history.partner(index))) return index;
  return undefined;
}

/** The first client event that is earlier than the one before it. */
function firstBackwardCall(history: History, timeOf: TimeOf): number | undefined {
  let before = -Infinity;
  for (let index = 0; index < history.length; index++) {
    if (history.isNemesis(index)) continue;
    if (timeOf(index) < before) return index;
    before = timeOf(index);
  }
  return undefined;
}

function isClientCompletion(history: History, index: number): boolean {
  return !history.isNemesis(index) && history.type(index) !== 'invoke';
}

/** Each op with its former index. Joined logs may use the same process numbers, so a call whose process is taken gets a new one. */
function inTimeOrder(history: History, timeOf: TimeOf): { op: NewOp; index: number }[] {
  const all = Array.from({ length: history.length }, (_, index) => index);
  const starts = all.filter((index) => !isClientCompletion(history, index));
  const origin = all.reduce((min, index) => Math.min(min, timeOf(index)), 0);
  const endOf = (start: number): number => (history.isNemesis(start) ? ABSENT : history.partner(start));
  const { process: processColumn, key } = history.raw.columns;
  const calls: TimedCalls = {
    start: Float64Array.from(starts, (start) => timeOf(start) - origin),
    end: Float64Array.from(starts, (start) =>
      endOf(start) === ABSENT ? Number.NaN : timeOf(endOf(start)) - origin,
    ),
    client: Int32Array.from(starts, (start) => (history.isNemesis(start) ? ABSENT : processColumn[start]!)),
    key: Int32Array.from(starts, (start) => key[start]!),
  };
  let nextProcess = processColumn.reduce((max, process) => Math.max(max, process), 0) + 1;
  const processes: Process[] = starts.map((start) => history.process(start));
  const taken = new Set<Process>();
  return Array.from(sortEvents(calls, { hasOrderedCalls: true }), (event) => {
    const [call, isEnd] = [event >>> 1, event % 2 === 1];
    const index = isEnd ? endOf(starts[call]!) : starts[call]!;
    const { index: _, ...op } = history.op(index);
    if (op.process !== 'nemesis' && !isEnd) {
      if (taken.has(op.process)) processes[call] = nextProcess++;
      taken.add(processes[call]!);
    } else if (op.type !== 'info') taken.delete(processes[call]!);
    return { op: { ...op, process: processes[call]!, time: timeOf(index) - origin }, index };
  });
}
