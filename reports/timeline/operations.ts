// The operations of a run as columns, from which the report and its script draw the timeline.

import type { Op, OpError } from '../../checkers/history/operation.ts';
import type { Json } from '../../checkers/json.ts';
import type { TimePicture } from '../html/pictures/time-picture.ts';
import type { WrongBand } from '../html/pictures/violation-marks.ts';

export const outcomes = ['ok', 'fail', 'info'] as const;
export type OutcomeName = (typeof outcomes)[number];

export interface OpData {
  readonly value?: Json;
  readonly error?: OpError;
  readonly found?: { readonly value?: Json };
}

export type Column = Uint8Array | Uint16Array | Int32Array | Float64Array;

/** Each column has one number per operation, in invocation order. A page may have a million operations. */
export interface OperationColumns {
  /**
   * Distances in history indexes: `step` from the previous invocation to this one, and `span` from this one
   * to its completion (0 if there is none).
   */
  readonly step: Column;
  readonly span: Column;
  /** In microseconds: `gap` since the previous invocation, and `took` until the completion. */
  readonly gap: Column;
  readonly took: Column;
  readonly process: Column;
  /** The position in `names`, counted from 1; 0 where there is none. */
  readonly f: Column;
  readonly key: Column;
  readonly node: Column;
  /** The position in `outcomes`. */
  readonly outcome: Column;
  /**
   * 0: no data. Positive: only an integer value, stored plus one. Negative: an index into `data`, counting
   * down from -1.
   */
  readonly call: Column;
  readonly answer: Column;
  /** 0 if the client saw no HTTP response. */
  readonly httpStatus: Column;
}

/** One order of the operations on a key. */
export interface KeyLinearization {
  /** Positions in the columns, in linearization order. */
  readonly operations: readonly number[];
  /** The initial state, then the state after each operation. */
  readonly states: readonly string[];
  /** Indexes into `operations` of those that cannot be linearized. They leave the state unchanged. */
  readonly illegal: readonly number[];
  /** False if the order covers only the earlier operations. */
  readonly isComplete: boolean;
}

export interface PageData {
  readonly columns: OperationColumns;
  readonly names: readonly string[];
  readonly data: readonly OpData[];
  /**
   * `before` counts the run's operations before the first one in the page, and `leftOut` all that are not in
   * the page.
   */
  readonly before: number;
  readonly leftOut: number;
  /** The nemesis ops. */
  readonly others: readonly Op[];
  /** Client threads. Processes whose numbers differ by a multiple of it belong to the same thread. 0 if unknown. */
  readonly threads: number;
  /** The end of the run in microseconds, like all times here. */
  readonly end: number;
  /** Where the wait begins that a picture of the whole run compresses. */
  readonly waitFrom?: number;
  /** The pictures that follow the selected range. Their times are nanoseconds. */
  readonly pictures?: readonly TimePicture[];
  readonly spans: readonly {
    readonly name: string;
    readonly colour: string;
    readonly targets: readonly string[];
    readonly hasNoEffect?: boolean;
    readonly from: number;
    readonly to: number;
  }[];
  /** The adapter's own marks, in order of their start. */
  readonly marks: readonly {
    readonly node: string;
    readonly text: string;
    readonly from: number;
    readonly to: number;
  }[];
  /** Present if the cluster did not recover in time. */
  readonly deadline?: { readonly at: number; readonly sentence: string };
  /** `operations` are positions in the columns, the culprit's first. */
  readonly violations: readonly { readonly sentence: string; readonly operations: readonly number[] }[];
  /** Its times are nanoseconds. */
  readonly wrong?: WrongBand;
  readonly linearizations: readonly KeyLinearization[];
  /** The contents of results.json and counterexample.jsonl. */
  readonly results: string;
  readonly counterexample: string;
}

export class Operations {
  readonly data: PageData;
  readonly columns: OperationColumns;
  readonly length: number;
  readonly begin: Float64Array;
  /** The end of the run for operations without a completion. */
  readonly end: Float64Array;

  constructor(data: PageData) {
    this.data = data;
    this.columns = data.columns;
    this.length = data.columns.gap.length;
    let time = 0;
    this.begin = new Float64Array(data.columns.gap).map((gap) => (time += gap));
    this.end = this.begin.map((begin, op) =>
      this.isCompleted(op) ? begin + (data.columns.took[op] as number) : data.end,
    );
  }

  f(op: number): string {
    return this.#name('f', op) ?? '?';
  }

  key(op: number): string | undefined {
    return this.#name('key', op);
  }

  node(op: number): string | undefined {
    return this.#name('node', op);
  }

  #name(column: 'f' | 'key' | 'node', op: number): string | undefined {
    return this.data.names[(this.columns[column][op] ?? 0) - 1];
  }

  outcome(op: number): OutcomeName {
    return outcomes[this.columns.outcome[op] ?? -1] ?? 'info';
  }

  call(op: number): OpData {
    return this.#data(this.columns.call[op] ?? 0);
  }

  answer(op: number): OpData {
    return this.#data(this.columns.answer[op] ?? 0);
  }

  httpStatus(op: number): number | undefined {
    return this.columns.httpStatus[op] || undefined;
  }

  #data(number: number): OpData {
    return number > 0 ? { value: number - 1 } : (this.data.data[-number - 1] ?? {});
  }

  isCompleted(op: number): boolean {
    return this.columns.span[op] !== 0;
  }

  /** Counted from 1 in the order of invocations, as in every report. */
  number(op: number): number {
    return this.data.before + op + 1;
  }

  /** The operation with this number; undefined if it is not in the page. */
  withNumber(number: number): number | undefined {
    const op = number - this.data.before - 1;
    return op >= 0 && op < this.length ? op : undefined;
  }

  /** The operations that overlap this time, and for which `holds` is true. */
  between(from: number, to: number, holds: (op: number) => boolean = () => true): number[] {
    const found: number[] = [];
    for (let op = 0; op < this.length && (this.begin[op] as number) <= to; op++) {
      if ((this.end[op] as number) >= from && holds(op)) found.push(op);
    }
    return found;
  }
}
