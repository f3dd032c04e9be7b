// Sorts the starts and ends of calls by time. If one call ends at the time at which another starts, they count as concurrent,
// because their order was not measured. The exception is a client that makes one call at a time: its next call comes later.

import { ABSENT } from '../../history/columns.ts';
import { pushTo } from '../../push-to.ts';
import type { CallColumns } from './call-columns.ts';

type TimeOf = (event: number) => number;

export type TimedCalls = Pick<CallColumns, 'client' | 'key' | 'start' | 'end'>;

/**
 * The events in order: `2 * i` is the start of call `i`, and `2 * i + 1` its end. A client's calls that all start and end at one time
 * count as concurrent, unless `hasOrderedCalls` says that they were made in the order of their numbers.
 */
export function sortEvents(calls: TimedCalls, { hasOrderedCalls = false } = {}): Uint32Array {
  const { start, end } = calls;
  const timeOf = (event: number): number => (event % 2 === 0 ? start : end)[event >>> 1]!;
  const events = new Uint32Array(2 * start.length);
  let count = 0;
  for (let call = 0; call < start.length; call++) {
    events[count++] = 2 * call;
    if (!Number.isNaN(end[call]!)) events[count++] = 2 * call + 1;
  }
  const order = sortByTime(events.subarray(0, count), timeOf);
  let ranks: ReadonlyMap<number, number> | undefined;
  const rankOf = (event: number): number => ranks?.get(event) ?? (event % 2 === 0 ? 0 : Number.MAX_VALUE);
  for (let from = 0, to = 1; from < order.length; from = to++) {
    while (to < order.length && timeOf(order[to]!) === timeOf(order[from]!)) to++;
    if (to === from + 1) continue;
    const [one, two] = [order[from]!, order[from + 1]!];
    // The common case, handled without allocating an array.
    if (to === from + 2 && calls.client[one >>> 1] !== calls.client[two >>> 1]) {
      if (one % 2 === 1 && two % 2 === 0) [order[from], order[from + 1]] = [two, one];
      continue;
    }
    const tied = order.subarray(from, to);
    if (ranks === undefined && hasNextCall(tied, calls.client))
      ranks = ranksOf(calls, order, hasOrderedCalls);
    tied.sort((a, b) => rankOf(a) - rankOf(b) || a - b);
  }
  return order;
}

/** Whether a client both ends and starts a call among these simultaneous events. */
function hasNextCall(events: Uint32Array, client: Int32Array): boolean {
  const ended = new Set<number>();
  for (const event of events) if (event % 2 === 1) ended.add(client[event >>> 1]!);
  return ended.size > 0 && events.some((event) => event % 2 === 0 && ended.has(client[event >>> 1]!));
}

/** For fewer events, the tables of a radix sort cost more than its speed saves. */
const MIN_RADIX_SORT_EVENTS = 10_000;
/**
 * The limit for insertion sort. A table in call order needs about as many moves per event as it has clients.
 */
const MAX_MOVES_PER_EVENT = 50;

/** A stable sort by time. */
function sortByTime(events: Uint32Array, timeOf: TimeOf): Uint32Array {
  if (events.length < MIN_RADIX_SORT_EVENTS) return events.sort((a, b) => timeOf(a) - timeOf(b));
  return tryInsertionSort(events, timeOf) ? events : radixSort(events, timeOf);
}

/**
 * Returns false if sorting takes too many moves. The events are then partly sorted, with equal times still in
 * order.
 */
function tryInsertionSort(events: Uint32Array, timeOf: TimeOf): boolean {
  let moves = MAX_MOVES_PER_EVENT * events.length;
  for (let i = 1; i < events.length; i++) {
    const event = events[i]!;
    const time = timeOf(event);
    let at = i;
    for (; at > 0 && timeOf(events[at - 1]!) > time; at--) events[at] = events[at - 1]!;
    events[at] = event;
    moves -= i - at;
    if (moves < 0) return false;
  }
  return true;
}

/** Several times as fast as a comparison sort for millions of events. */
function radixSort(events: Uint32Array, timeOf: TimeOf): Uint32Array {
  let sorted = events;
  let free: Uint32Array = new Uint32Array(events.length);
  for (let digit = 0; digit < 4; digit++) {
    const scale = digit < 2 ? 1 : 2 ** -32;
    const shift = 16 * (digit % 2);
    const digitOf = (event: number): number => ((timeOf(event) * scale) >>> shift) & 0xffff;
    const offsets = new Uint32Array(2 ** 16 + 1);
    for (const event of sorted) offsets[digitOf(event) + 1]!++;
    if (offsets.includes(sorted.length)) continue;
    for (let value = 1; value < offsets.length; value++) offsets[value]! += offsets[value - 1]!;
    for (const event of sorted) free[offsets[digitOf(event)]!++] = event;
    [sorted, free] = [free, sorted];
  }
  return sorted;
}

/** The order of a client's events at one time. An instant call starts and ends at that time. */
const tieRanks = { earlierEnd: 1, instantStart: 2, instantEnd: 3, laterStart: 4 };

/**
 * Ranks a client's back-to-back calls, where one starts at the time at which the other ends. Other starts at
 * that time come before them, and other ends after them. Ranking several clients would impose an order
 * between their calls, so only one client is ranked per time and key.
 */
function ranksOf(
  calls: TimedCalls,
  events: Uint32Array,
  hasOrderedCalls: boolean,
): ReadonlyMap<number, number> {
  const { key, start, end } = calls;
  const isInstant = (call: number): boolean => start[call] === end[call];
  const ranks = new Map<number, number>();
  const owners = new Map<string, number>();
  for (const [name, after] of adjacentCalls(calls, events)) {
    for (const [one, two] of after) {
      const slots = [key[one], key[two]].map((each) => `${start[two]} ${each}`);
      if (slots.some((slot) => (owners.get(slot) ?? name) !== name)) continue;
      for (const slot of slots) owners.set(slot, name);
      if (hasOrderedCalls) ranks.set(2 * one + 1, ranks.size + 1).set(2 * two, ranks.size + 1);
      else {
        ranks.set(2 * one + 1, isInstant(one) ? tieRanks.instantEnd : tieRanks.earlierEnd);
        ranks.set(2 * two, isInstant(two) ? tieRanks.instantStart : tieRanks.laterStart);
      }
    }
  }
  return ranks;
}

/** Pairs of calls, by client, the second of which starts at the time at which the first ends. `events` are sorted by time. */
function adjacentCalls(
  { client, start, end }: TimedCalls,
  events: Uint32Array,
): ReadonlyMap<number, readonly (readonly [number, number])[]> {
  const pairs = new Map<number, [number, number][]>();
  const previous = new Map<number, number>();
  // Equal times imply no order if the client makes concurrent calls. A call without an end does not count as one.
  const concurrent = new Set([ABSENT]);
  for (const call of callsByStart(events, start, end)) {
    const name = client[call]!;
    const before = previous.get(name);
    previous.set(name, call);
    if (before === undefined || end[before]! < start[call]! || Number.isNaN(end[before]!)) continue;
    if (end[before]! > start[call]!) concurrent.add(name);
    else if (!concurrent.has(name)) pushTo(pairs, name, [before, call]);
  }
  for (const name of concurrent) pairs.delete(name);
  return pairs;
}

/** Calls that start at the same time are in the order of their ends. */
function callsByStart(events: Uint32Array, start: Float64Array, end: Float64Array): Uint32Array {
  const calls = new Uint32Array(start.length);
  let count = 0;
  for (const event of events) if (event % 2 === 0) calls[count++] = event >>> 1;
  const endOf = (call: number): number => (Number.isNaN(end[call]!) ? Infinity : end[call]!);
  for (let from = 0, to = 1; from < calls.length; from = to++) {
    while (to < calls.length && start[calls[to]!] === start[calls[from]!]) to++;
    if (to > from + 1) calls.subarray(from, to).sort((a, b) => endOf(a) - endOf(b) || a - b);
  }
  return calls;
}
