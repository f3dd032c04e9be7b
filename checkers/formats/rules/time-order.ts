// A file of events whose times go backward may be in the order of its lines, with unreliable clocks, or may be several logs that were
// joined.

import { ABSENT } from '../../history/columns.ts';
import { History, type NewOp } from '../../history/history.ts';
import type { LoadedHistory } from '../../history/history-reader.ts';
import type { Process } from '../../history/operation.ts';
import { sortEvents, type TimedCalls } from '../table/sort-events.ts';

export function backwardNote(count: number): string {
  return `${count === 1 ? '1 timestamp goes' : `${count} timestamps go`} backward, so line order is used`;
}

/** `backward` has the recorded times of the events, by index, whose times in the history were moved forward. */
export function askingAboutOrder(
  loaded: LoadedHistory,
  backward: ReadonlyMap<number, number>,
): LoadedHistory {
  if (backward.size === 0) return loaded;
  const { history, lineOf } = loaded;
  const timeOf = (index: number): number => backward.get(index) ?? history.time(index);
  const first = firstBackwardCall(history, timeOf);
  if (first === undefined) return loaded;
  const endsBeforeItStarts = (index: number): boolean =>
    isClientCompletion(history, index) && timeOf(index) < timeOf(history.partner(index));
  if (backward.keys().some(endsBeforeItStarts)) return loaded;
  const reread: LoadedHistory['reread'] = (reading) => {
    if (!reading.assumes('timeOrder', `the time goes backward on line ${lineOf?.(first)}`)) return loaded;
    const ops = inTimeOrder(history, timeOf);
    return {
      ...loaded,
      history: History.of(ops.map(({ op }) => op)),
      lineOf: (event) => lineOf?.(ops[event]?.index ?? 0) ?? 0,
      notes: loaded.notes.map((note) =>
        note === backwardNote(backward.size) ? 'the events are sorted by their times' : note,
      ),
    };
  };
  return { ...loaded, reread };
}

/** The first client event that is earlier than the one before it. */
function firstBackwardCall(history: History, timeOf: (index: number) => number): number | undefined {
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
function inTimeOrder(history: History, timeOf: (index: number) => number): { op: NewOp; index: number }[] {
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
