// The columns of a history: the fields that every op has, as numbers. Strings and values are dictionary
// numbers.

import type { OpType } from './operation.ts';

export const types: readonly OpType[] = ['invoke', 'ok', 'fail', 'info'];
export const typeCode: Record<OpType, number> = { invoke: 0, ok: 1, fail: 2, info: 3 };
export const INVOKE = typeCode.invoke;
export const FAIL = typeCode.fail;
export const INFO = typeCode.info;
/** The process number of the nemesis. */
export const NEMESIS = -1;
/** The number of an absent value. `null` is an ordinary value. */
export const ABSENT = -1;
/** Used instead of a member's number if the value is not a pair. */
export const NO_PAIR = 0x7fffffff;

export interface Columns {
  readonly type: Uint8Array;
  readonly process: Int32Array;
  readonly time: Float64Array;
  readonly f: Int32Array;
  readonly key: Int32Array;
  readonly node: Int32Array;
  readonly value: Int32Array;
  /** The index of the matching invocation or completion, or -1. */
  readonly partner: Int32Array;
}

export function emptyColumns(capacity: number): Columns {
  return {
    type: new Uint8Array(capacity),
    process: new Int32Array(capacity),
    time: new Float64Array(capacity),
    f: new Int32Array(capacity),
    key: new Int32Array(capacity),
    node: new Int32Array(capacity),
    value: new Int32Array(capacity),
    partner: new Int32Array(capacity),
  };
}

/** A view of the first `length` ops, without copying. */
export function firstOf(columns: Columns, length: number): Columns {
  const first = Object.entries(columns).map(([name, column]) => [name, column.subarray(0, length)]);
  return Object.fromEntries(first) as Columns;
}

/** A copy of the first `length` ops, with room for `capacity`. */
export function copyOf(columns: Columns, length: number, capacity: number): Columns {
  const copy = emptyColumns(capacity);
  const first = firstOf(columns, length);
  for (const name of Object.keys(copy) as (keyof Columns)[]) copy[name].set(first[name]);
  return copy;
}
