// Finds a legal order for a stack with unique pushed values. Exact if no pop crashed. With crashed pops it can stay
// unclear: if the values that were given to them do not lead to an order, but one exists when a crashed pop can take any
// number of values.
//
// Let the push of a value be open in [a, l] and its pop in [r, b]. If r < l, both can take effect at the same
// instant, one right after the other, without affecting other values. Every other value is in the stack at least
// during (l, r). Two facts decide whether these values have an order:
// 1. At an instant outside all (l, r), the stack can be assumed to be empty. Each value in it can be popped just
//    before the instant or pushed just after it. Pop the former there, from the top, and push the latter there, from
//    the bottom. For the remaining values this only means that fewer values are below or above them.
// 2. While a stretch of time [A, B] is covered throughout, the stack is never empty, so its bottom value stays the
//    same. This value has a < A, the first l, and B < b, where B is the last r. It is pushed first and popped last.
//    Any value with these properties can be chosen: no pop takes effect before A and no push after B, so its push can
//    be moved before all others. This only changes the order of pushes before A, each of which is open at least until
//    A. The same holds for its pop.
//
// The algorithm therefore finds the covered stretches, removes a possible bottom value from each, which may leave
// gaps, and continues with the stretches between the gaps. With segment trees, n values take O(n log n) time however
// deep the stack is.
//
// The approach of removing values whose absence changes nothing is from Lee and Mathur ("Efficient
// decrease-and-conquer linearizability monitoring", 2025). The two facts and their proofs are not.

import { firstIndex } from '../../first-index.ts';
import type { Algorithm } from '../../linearizability/algorithm.ts';
import type { Poll } from '../../linearizability/direct-algorithm.ts';
import { NEVER, NONE } from '../../linearizability/subhistory.ts';
import {
  type Contents,
  KeyedRows,
  type Span,
  type Stay,
  takenBy,
  uniqueValuesAlgorithm,
} from '../unique-values.ts';
import { MinTree } from './min-tree.ts';

export const uniqueStack: Algorithm = uniqueValuesAlgorithm('unique-stack', 'push', (contents, poll) => {
  const { stays, empty, crashed } = contents;
  const order = orderOf(withCrashedPops(contents, poll), empty, poll);
  const [pop] = crashed;
  if (typeof order !== 'number' || pop === undefined) return order;
  const withoutLimit = stays.map((stay) => (stay.take === NONE ? takenBy(stay, pop) : stay));
  const relaxed = orderOf(withoutLimit, empty, poll);
  return typeof relaxed === 'number' ? relaxed : 'unclear';
});

/**
 * Lets crashed pops take the values that must be out by some time, the most urgent ones first: before the end of a later pop
 * that found the stack empty, or of one that returned a value below.
 */
function withCrashedPops({ stays, empty, crashed }: Contents, poll: Poll): readonly Stay[] {
  if (crashed.length === 0) return stays;
  // A pop that found the stack empty counts as popping a value below all others.
  const pops = [
    ...empty.map(({ start, end }) => ({ l: -1, r: start, b: end })),
    ...stays.filter(({ take }) => take !== NONE),
  ].sort((x, y) => x.r - y.r);
  const byPush = pops.map(({ l, b }, at) => ({ l, b, at })).sort((x, y) => x.l - y.l);
  /** By pop: its end, once its value is certainly below the current one. */
  const ends = new MinTree(new Float64Array(pops.length).fill(Infinity));
  const due: (readonly [Stay, deadline: number])[] = [];
  let next = 0;
  for (const stay of stays) {
    poll();
    for (let pop = byPush[next]; pop !== undefined && pop.l < stay.a; pop = byPush[++next])
      ends.set(pop.at, pop.b);
    if (stay.take !== NONE) continue;
    const deadline = ends.min(
      firstIndex(pops.length, (at) => pops[at]!.r > stay.l),
      pops.length,
    );
    if (deadline < Infinity) due.push([stay, deadline]);
  }
  due.sort(([, x], [, y]) => x - y);
  const popOf = new Map(crashed.map((pop, i) => [due[i]?.[0], pop]));
  return stays.map((stay) => {
    const pop = popOf.get(stay);
    return pop === undefined ? stay : takenBy(stay, pop);
  });
}

/** `empty`: the pops that found the stack empty, by invocation. Without an order, returns the position of a pop that prevents one. */
function orderOf(values: readonly Stay[], empty: readonly Span[], poll: Poll): Int32Array | number {
  // Sort keys put pops before values that are pushed and popped at the same time, and pushes after them.
  const order = new KeyedRows();
  for (const { put, take, l, r } of values) {
    if (r >= l) continue;
    order.add(put, 3 * r + 1);
    order.add(take, 3 * r + 1);
  }
  const stays = values.filter(({ l, r }) => r >= l).sort((x, y) => x.l - y.l);
  const conflict = addNested(stays, order, poll);
  if (conflict !== undefined) return conflict;
  let [next, until] = [0, 0];
  for (const { row, start, end } of empty) {
    // The first instant at which no value is certainly in the stack.
    for (let stay = stays[next]; stay !== undefined; stay = stays[++next]) {
      if (stay.l > Math.max(start, until)) break;
      until = Math.max(until, stay.r);
    }
    const at = Math.max(start, until);
    if (at >= end) return end;
    order.add(row, 3 * at + 1);
  }
  return order.sorted();
}

/** Adds the pushes and pops of values that are sorted by l. If a stretch has no bottom value, returns when the last candidate was popped. */
function addNested(stays: readonly Stay[], order: KeyedRows, poll: Poll): number | undefined {
  const size = stays.length;
  const { reach, negatedPopStarts, byStart } = columnsOf(stays);
  // In all three trees, placed values have Infinity. The last two hold negated times, so that the minimum is the latest.
  const covers = new MinTree(countCovers(reach));
  const popStarts = new MinTree(negatedPopStarts);
  /** Only of values whose push began before the current stretch. */
  const popEnds = new MinTree(new Float64Array(size).fill(Infinity));
  const isPlaced = new Uint8Array(size);
  const popRows: number[] = [];
  const popTimes: number[] = [];
  let begun = 0;
  for (let from = 0; from < size;) {
    poll();
    const first = stays[from]!.l;
    for (; begun < size && stays[byStart[begun]!]!.a < first; begun++)
      popEnds.set(byStart[begun]!, -stays[byStart[begun]!]!.b);
    const to = Math.min(covers.firstAtMost(from + 1, 0), size);
    const last = -popStarts.min(from, to);
    const bottom = popEnds.firstAtMost(from, -last);
    if (bottom >= to) return -popEnds.min(from, to);
    const { put, take } = stays[bottom]!;
    order.add(put, 3 * (first - 1) + 2);
    if (last < NEVER) {
      popRows.push(take);
      popTimes.push(last);
    }
    covers.add(bottom + 1, reach[bottom]!, -1);
    isPlaced[bottom] = 1;
    // No later query includes the values before `from`.
    if (bottom > from) for (const tree of [covers, popStarts, popEnds]) tree.set(bottom, Infinity);
    while (isPlaced[from] === 1) from++;
  }
  // Of two values that are popped at the same instant, the upper one was placed later.
  for (let at = popRows.length - 1; at >= 0; at--) order.add(popRows[at]!, 3 * popTimes[at]!);
  return undefined;
}

/** Value i covers the l of the values after it and before `reach[i]`. `byStart` has the indexes in the order of a. */
function columnsOf(stays: readonly Stay[]): Record<'reach' | 'negatedPopStarts' | 'byStart', Int32Array> {
  const size = stays.length;
  const pushEnds = new Int32Array(size);
  const negatedPopStarts = new Int32Array(size);
  const starts = new KeyedRows();
  for (let index = 0; index < size; index++) {
    const { a, l, r } = stays[index]!;
    pushEnds[index] = l;
    negatedPopStarts[index] = -Math.min(r, NEVER);
    starts.add(index, a);
  }
  const reach = negatedPopStarts.map((start) => firstIndex(size, (at) => pushEnds[at]! > -start));
  return { reach, negatedPopStarts, byStart: starts.sorted() };
}

/** By value: how many earlier values cover its l. */
function countCovers(reach: Int32Array): Int32Array {
  const counts = new Int32Array(reach.length + 1);
  for (let index = 0; index < reach.length; index++) {
    counts[index + 1]!++;
    counts[reach[index]!]!--;
  }
  for (let index = 1; index < counts.length; index++) counts[index]! += counts[index - 1]!;
  return counts.subarray(0, reach.length);
}
