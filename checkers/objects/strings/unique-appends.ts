// Checks a string without a search if each get shows which calls wrote its result. That holds if the written strings are unique, or
// are repeated only after a put has replaced them.
//
// The string is then a register with unique values, namely "after this call". A put is a write. An append that a get shows is a cas
// from the call before it in that result. Any other append leaves a string that no get returned, so it is a write too.

import { firstIndex } from '../../first-index.ts';
import type { Operation } from '../../history/operation.ts';
import type { Algorithm } from '../../linearizability/algorithm.ts';
import { directAlgorithm, type FoundOrder, type Poll } from '../../linearizability/direct-algorithm.ts';
import { INITIAL, NEVER, NONE, positionsOf } from '../../linearizability/subhistory.ts';
import { orderUntil } from '../../linearizability/unique-writes.ts';
import { isTraceable, Pieces, textRead } from './pieces.ts';

/** A string that was written more often is left to the search, because each get would have to consider all of those calls. */
const MAX_REPETITIONS = 100;

export const uniqueAppends: Algorithm = directAlgorithm({
  name: 'unique-appends',
  applies: (subhistory) => subhistory.operations().every(isTraceable),
  orderAt: (subhistory, end, poll) =>
    orderAt(subhistory.operations(), subhistory.model.init() as string, end, poll),
});

function orderAt(operations: readonly Operation[], initial: string, end: number, poll: Poll): FoundOrder {
  const sources = new Sources(operations, initial, poll);
  const { invoked, completed } = positionsOf(operations);
  let isAmbiguous = false;
  const leaves = new Int32Array(operations.length);
  for (let row = 0; row < operations.length; row++) {
    const operation = operations[row] as Operation;
    leaves[row] = operation.call.f === 'get' ? NONE : stateAfter(row);
    if (operation.call.f !== 'get' || operation.completedAt > end) continue;
    const outcome = sources.trace(row);
    if (outcome === 'impossible') return operation.invokedAt;
    if (outcome === 'traced') continue;
    // The get counts as crashed. That only allows more orders, so the others can still prove a violation.
    completed[row] = NEVER;
    isAmbiguous = true;
  }
  const moves = { needs: sources.needs, leaves, invoked, completed, states: operations.length + 1 };
  const order = orderUntil(moves, end + 1);
  return isAmbiguous && typeof order !== 'number' ? 'unclear' : order;
}

function stateAfter(row: number): number {
  return INITIAL + 1 + row;
}

/** The appends that make up a result from `start` to its end, the earliest first. */
interface Tail {
  readonly start: number;
  /** Undefined in the empty tail. */
  readonly append?: { readonly row: number; readonly rest: Tail };
}

/** A result as a known state and the appends after it. */
interface Split {
  readonly state: number;
  readonly tail: Tail;
}

/** Finds the calls that wrote each result. What it finds holds in every legal order. */
class Sources {
  /** By row, the state that a get returned or that an append extended; NONE if no get shows it. */
  readonly needs: Int32Array;
  readonly #operations: readonly Operation[];
  readonly #initial: string;
  readonly #poll: Poll;
  readonly #pieces: Pieces;
  readonly #putStartBefore: (position: number) => number;
  /** By row, the whole string after an append that a get shows. */
  readonly #stringAfter: (string | undefined)[];

  constructor(operations: readonly Operation[], initial: string, poll: Poll) {
    this.needs = new Int32Array(operations.length).fill(NONE);
    this.#stringAfter = operations.map(() => undefined);
    this.#operations = operations;
    this.#initial = initial;
    this.#poll = poll;
    this.#pieces = new Pieces(operations);
    this.#putStartBefore = lastPutStarts(operations);
  }

  trace(get: number): 'traced' | 'ambiguous' | 'impossible' {
    const operation = this.#operations[get] as Operation;
    const text = textRead(operation) as string;
    const split = this.#split(operation, text);
    if (typeof split === 'string') return split;
    let { state } = split;
    for (let { append } = split.tail; append !== undefined; append = append.rest.append) {
      // The result has this append twice.
      if (this.needs[append.row] !== NONE) return 'impossible';
      this.needs[append.row] = state;
      this.#stringAfter[append.row] = text.slice(0, append.rest.start);
      state = stateAfter(append.row);
    }
    this.needs[get] = state;
    return 'traced';
  }

  /** Takes appends off the end of the result until the rest is a known state. So each append is taken off only one result. */
  #split(get: Operation, text: string): Split | 'ambiguous' | 'impossible' {
    // A call that completed before this position was replaced by a put before the get began.
    const replacedBefore = this.#putStartBefore(get.invokedAt);
    const splits: Split[] = [];
    const tails: Tail[] = [{ start: text.length }];
    /** By position, the number of tails that start there. Only the first is followed. */
    const arrivals = new Map<number, number>();
    let isTooCommon = false;
    for (let tail = tails.pop(); tail !== undefined && splits.length < 2; tail = tails.pop()) {
      const rest = tail;
      const before = text.slice(0, rest.start);
      if (replacedBefore === -1 && before === this.#initial) splits.push({ state: INITIAL, tail: rest });
      this.#pieces.visitEndingAt(text, rest.start, (start, rows) => {
        // Only a put can have written the empty piece.
        if (start > 0 && start === rest.start) return;
        isTooCommon ||= rows.length > MAX_REPETITIONS;
        if (isTooCommon) return;
        for (const row of rows) {
          this.#poll();
          const { call, invokedAt, completedAt } = this.#operations[row] as Operation;
          if (invokedAt > get.completedAt) return;
          if (completedAt < replacedBefore) continue;
          const known = call.f === 'put' ? call.value : this.#stringAfter[row];
          if (known === before) splits.push({ state: stateAfter(row), tail: rest });
          if (known !== undefined) continue;
          const count = (arrivals.get(start) ?? 0) + 1;
          arrivals.set(start, count);
          if (count === 1) tails.push({ start, append: { row, rest } });
        }
      });
      if (isTooCommon) return 'ambiguous';
    }
    const [split, other] = splits;
    if (split === undefined) return 'impossible';
    for (let tail = split.tail; tail.append !== undefined; tail = tail.append.rest)
      if (arrivals.get(tail.start) !== 1) return 'ambiguous';
    return other === undefined ? split : 'ambiguous';
  }
}

/** Returns a function that gives the last invocation of the puts that completed before a position, or -1. */
function lastPutStarts(operations: readonly Operation[]): (position: number) => number {
  const puts = operations
    .filter(({ call, result }) => call.f === 'put' && result !== undefined)
    .sort((a, b) => a.completedAt - b.completedAt);
  let last = -1;
  const starts = puts.map(({ invokedAt }) => (last = Math.max(last, invokedAt)));
  return (position) => starts[firstIndex(puts.length, (i) => puts[i]!.completedAt >= position) - 1] ?? -1;
}
