// Calls, their outcomes, and ops: the invocation and the completion that each call leaves in a history.

import type { Json } from '../json.ts';

/** A logical thread of calls, or the nemesis. A process number is not reused after `info`. */
export type Process = number | 'nemesis';

/** The largest client process number: the process column holds 32-bit integers. */
export const maxProcess = 0x7fffffff;

/**
 * A client's call. The key is a separate field, so that a history can be partitioned by key without
 * unwrapping values.
 */
export interface Call {
  readonly f: string;
  readonly key?: string;
  /** Absent and `null` are different. `write`: the value; `cas`: `[from, to]`; `read`: absent. */
  readonly value?: Json;
  /** @internal The null in the pair of this `cas` stands for an absent key. */
  readonly isNullAbsent?: true;
}

export interface OpError {
  /** Short and stable, such as `timeout`, `no-leader` or `cas-mismatch`. Reports group errors by code. */
  readonly code: string;
  readonly message?: string;
}

/**
 * The outcome of a call.
 * - `ok`: it took effect between invocation and completion. A `read` without `value` saw that the key is absent.
 * - `fail`: it had no effect and never will. `found` is the value that a failed cas saw, if the store returns it (`{}`: the key was
 *   absent). It is checked as an observation.
 * - `info`: the outcome is unknown. The call may take effect at any later time, or never.
 *
 * `node`: who answered, if it is not the node to which the client belongs.
 */
export type Outcome = { readonly node?: string } & (
  | { readonly type: 'ok'; readonly value?: Json }
  | { readonly type: 'fail'; readonly error: OpError; readonly found?: { readonly value?: Json } }
  | { readonly type: 'info'; readonly error?: OpError; readonly value?: Json }
);

export type OpType = 'invoke' | 'ok' | 'fail' | 'info';

/** One line of a history. */
export interface Op extends Call {
  /** The position in the history, which defines the order. */
  readonly index: number;
  /** Nanoseconds since the start of the run on one monotonic clock. Times never decrease. */
  readonly time: number;
  readonly type: OpType;
  readonly process: Process;
  /** The node that this process sends its calls to; in a completion, the node that answered. */
  readonly node?: string;
  readonly error?: OpError;
  readonly found?: { readonly value?: Json };
  /** Other fields, such as a revision or a note. Only custom models and checkers see them. */
  readonly ext?: { readonly [field: string]: Json };
}

/**
 * The result of a completed call. A cas that did not match has `mismatch`; its `value` is the value that it found. With `untold` that
 * value is unknown, except that it was not the expected one.
 */
export interface Result {
  readonly value?: Json;
  readonly mismatch?: true;
  readonly untold?: true;
}

/** A client call's invocation paired with its completion, as checkers see it. */
export interface Operation {
  /** The index of the invocation in the history, which identifies the operation in every report. */
  readonly id: number;
  readonly process: number;
  readonly node?: string;
  readonly call: Call;
  /** Absent: the outcome is unknown, and it may take effect at any time after the invocation, or never. */
  readonly result?: Result;
  /** Positions in the history, not times. `completedAt` is Infinity if the outcome is unknown. */
  readonly invokedAt: number;
  readonly completedAt: number;
}

type OpField = Exclude<keyof Op, 'ext'>;

/** In the order of the fields in a line of a history file. */
const opFields: readonly OpField[] = [
  'index',
  'type',
  'process',
  'f',
  'key',
  'value',
  'node',
  'time',
  'error',
  'found',
];

const fieldNames: ReadonlySet<string> = new Set(opFields);

/** Whether an op has a field of this name. Files may have others, which are kept in `ext`. */
export function isOpField(name: string): name is OpField {
  return fieldNames.has(name);
}

/** In `ext` of a completion. The prefix keeps it apart from the status fields of other tools, which decide an outcome. */
export const httpStatusField = 'faultline/http-status';
