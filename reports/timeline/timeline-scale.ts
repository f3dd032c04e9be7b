// Converts times and operations to positions in the timeline, and back.

import { type TimeAxis, timeAxis } from '../html/pictures/time-axis.ts';
import type { Operations } from './operations.ts';

export interface Window {
  /** Microseconds since the start of the run. */
  readonly from: number;
  readonly to: number;
}

export interface TimelineScale {
  readonly axis: TimeAxis;
  readonly left: number;
  readonly right: number;
  /** Positions in pixels, clamped to `left` and `right`. */
  readonly time: (micros: number) => number;
  readonly begin: (op: number) => number;
  readonly end: (op: number) => number;
  /** Microseconds at a position in pixels. */
  readonly timeAt: (x: number) => number;
}

/** A window that covers these operations with a margin. */
export function windowAround(operations: Operations, ops: readonly number[]): Window {
  const { begin, end, data } = operations;
  const from = Math.min(...ops.map((op) => begin[op] as number));
  // An operation without a completion has no length here.
  const to = Math.max(...ops.map((op) => (operations.isCompleted(op) ? end : begin)[op] as number));
  const margin = Math.max(20, (to - from) * 0.4);
  return { from: Math.max(0, from - margin), to: Math.min(Math.max(1, data.end), to + margin) };
}

export function timelineScale(operations: Operations, { from, to }: Window, width: number): TimelineScale {
  // Row names take the left margin.
  const [left, right] = [width < 560 ? 84 : 132, width - 16];
  const { end, waitFrom } = operations.data;
  const isCompressed = waitFrom !== undefined && from <= 0 && to >= end;
  const axis = timeAxis(from * 1000, to * 1000, {
    left,
    right,
    waitFrom: isCompressed ? waitFrom * 1000 : undefined,
  });
  const time = (micros: number): number => axis.x(micros * 1000);
  return {
    axis,
    left,
    right,
    time,
    begin: (op) => time(operations.begin[op] as number),
    end: (op) => time(operations.end[op] as number),
    timeAt: (x) => axis.timeAt(x) / 1000,
  };
}
