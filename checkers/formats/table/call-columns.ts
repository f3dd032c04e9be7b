// A table's calls, stored in columns instead of one object per call.

import { ABSENT } from '../../history/columns.ts';
import type { Op } from '../../history/operation.ts';
import type { Dictionary } from '../../history/value-dictionary.ts';

export interface CallColumns {
  readonly line: Int32Array;
  /** Numbers from the history's dictionary. The client is a cell number, see {@link cellNumber}. */
  readonly client: Int32Array;
  readonly f: Int32Array;
  readonly key: Int32Array;
  readonly node: Int32Array;
  readonly value: Int32Array;
  /** The fields that few calls have, by the number of the call. */
  readonly error: Map<number, number>;
  readonly ext: Map<number, NonNullable<Op['ext']>>;
  /** The result, if it is recorded apart from the argument. */
  readonly output: Map<number, number>;
  /** The type of the completion. */
  readonly type: Uint8Array;
  /** Nanoseconds since the first call began; NaN if the call did not end. */
  readonly start: Float64Array;
  readonly end: Float64Array;
}

export function callColumns(length: number): CallColumns {
  const numbers = () => new Int32Array(length);
  return {
    line: numbers(),
    client: numbers(),
    f: numbers(),
    key: numbers(),
    node: numbers(),
    value: numbers(),
    error: new Map(),
    ext: new Map(),
    output: new Map(),
    type: new Uint8Array(length),
    start: new Float64Array(length),
    end: new Float64Array(length),
  };
}

export function firstCalls(calls: CallColumns, length: number): CallColumns {
  const first = Object.entries(calls).map(([name, column]) => [
    name,
    column instanceof Map ? column : column.subarray(0, length),
  ]);
  return Object.fromEntries(first) as CallColumns;
}

/** A cell's number stands for the integer that it holds, or for its text. An empty cell is ABSENT. */
export function cellNumber(text: string, dictionary: Dictionary): number {
  return text === '' ? ABSENT : dictionary.intern(cellValue(text));
}

/** Parses a cell as an integer if it is one, so that messages show such keys without quotes. */
export function cellValue(text: string): number | string {
  const number = Number(text);
  return String(number) === text && Number.isSafeInteger(number) ? number : text;
}
