// Histories of queues and stacks in which each value is put in once. All times are positions in the history.

import type { Operation } from '../history/operation.ts';
import type { Algorithm } from '../linearizability/algorithm.ts';
import { directAlgorithm, type FoundOrder, type Poll } from '../linearizability/direct-algorithm.ts';
import { NONE } from '../linearizability/subhistory.ts';
import { registerKey } from './register/register-model.ts';
import { isEmpty } from './unsupported-input.ts';

/** An operation, by its row. `end` is Infinity if it crashed. */
export interface Span {
  readonly row: number;
  readonly start: number;
  readonly end: number;
}

/** A value that is put in between `a` and `l`, and taken out between `r` and `b`. */
export interface Stay {
  readonly put: number;
  readonly a: number;
  readonly l: number;
  /** NONE: no operation takes the value out, and `r` and `b` are Infinity. */
  readonly take: number;
  readonly r: number;
  readonly b: number;
}

/** The operations as known at some time, by invocation. */
export interface Contents {
  /** Without values whose put crashed and that no operation returned. */
  readonly stays: readonly Stay[];
  /** Operations that found nothing. */
  readonly empty: readonly Span[];
  /** Operations that may have taken a value out. */
  readonly crashed: readonly Span[];
}

/**
 * An algorithm for containers that are empty at first, and in whose history no value is put in twice and no call had a
 * mismatch. `put`: the name of the call that puts in a value.
 */
export function uniqueValuesAlgorithm(
  name: string,
  put: string,
  orderOf: (contents: Contents, poll: Poll) => FoundOrder,
): Algorithm {
  return directAlgorithm({
    name,
    applies(subhistory) {
      const values = new Set<string | number>();
      const isNew = ({ call }: Operation): boolean =>
        call.f !== put || values.size < values.add(registerKey(call.value)).size;
      return (
        isEmpty(subhistory.model.type?.initial) &&
        subhistory.operations().every((one) => one.result?.mismatch !== true && isNew(one))
      );
    },
    orderAt(subhistory, end, poll) {
      const contents = contentsAt(subhistory.operations(), put, end, poll);
      return typeof contents === 'number' ? contents : orderOf(contents, poll);
    },
  });
}

/** Returns the position of an operation instead if it took a value out twice, or before its put began. */
function contentsAt(
  operations: readonly Operation[],
  put: string,
  now: number,
  poll: Poll,
): Contents | number {
  const stays: Stay[] = [];
  const places = new Map<string | number, number>();
  const takes: Span[] = [];
  const empty: Span[] = [];
  const crashed: Span[] = [];
  for (let row = 0; row < operations.length; row++) {
    const { call, result, invokedAt: start, completedAt } = operations[row]!;
    if (start > now) break;
    poll();
    const end = completedAt <= now ? completedAt : Infinity;
    if (call.f === put) {
      places.set(registerKey(call.value), stays.length);
      stays.push({ put: row, a: start, l: end, take: NONE, r: Infinity, b: Infinity });
    } else
      (end === Infinity ? crashed : result?.value === undefined ? empty : takes).push({ row, start, end });
  }
  for (const span of takes) {
    const place = places.get(registerKey(operations[span.row]!.result?.value)) ?? stays.length;
    const stay = stays[place];
    if (stay === undefined || stay.take !== NONE || stay.a > span.end) return span.end;
    stays[place] = takenBy(stay, span);
  }
  return { stays: stays.filter(({ l }) => l < Infinity), empty, crashed };
}

export function takenBy({ put, a, l }: Stay, { row, start, end }: Span): Stay {
  return { put, a, l: Math.min(l, end), take: row, r: Math.max(start, a), b: end };
}

/** Puts rows in the order of their keys. Rows with the same key stay in the order in which they are added. */
export class KeyedRows {
  readonly #rows: number[] = [];
  readonly #keys: number[] = [];

  add(row: number, key: number): void {
    this.#rows.push(row);
    this.#keys.push(key);
  }

  sorted(): Int32Array {
    const size = this.#rows.length;
    // Plain loops, because `from` with a callback takes several times as long as the sort.
    const places = new Float64Array(size);
    for (let place = 0; place < size; place++) places[place] = this.#keys[place]! * size + place;
    places.sort();
    const rows = new Int32Array(size);
    for (let at = 0; at < size; at++)
      rows[at] = this.#rows[places[at]! - Math.floor(places[at]! / size) * size]!;
    return rows;
  }
}
