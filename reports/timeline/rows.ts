// Assigns operations to the rows of the timeline, and to lanes within a row if they overlap.

import type { Operations } from './operations.ts';
import { threadsOf } from './threads.ts';

export const rowKinds = ['thread', 'key', 'node'] as const;
export type RowKind = (typeof rowKinds)[number];

/** The timeline shows this many rows at a time. */
export const maxRows = 40;
export const maxLanes = 8;

export interface Rows {
  readonly kind: RowKind;
  readonly names: readonly string[];
  /** The row and lane of each operation. */
  readonly row: Int32Array;
  readonly lane: Uint8Array;
  /** The largest number of lanes in any row. */
  readonly lanes: number;
}

/** Rows with operations of the first violation come first, so that they are next to each other. */
export function rowsBy(kind: RowKind, operations: Operations): Rows {
  const { columns, data } = operations;
  const groups = kind === 'thread' ? threadsOf(operations, maxRows) : Int32Array.from(columns[kind]);
  const violated = new Set((data.violations[0]?.operations ?? []).map((op) => groups[op]));
  const order = [...new Set(groups)].sort(
    (a, b) => Number(violated.has(b)) - Number(violated.has(a)) || (kind === 'thread' ? a - b : 0),
  );
  const rowOf = new Map(order.map((group, row) => [group, row]));
  const row = groups.map((group) => rowOf.get(group) as number);
  const names = order.map((group) =>
    kind === 'thread' ? `process ${group}` : (data.names[group - 1] ?? `(no ${kind})`),
  );
  return { kind, names, row, ...lanesOf(row, names.length, operations) };
}

/** Assigns the first free lane of the row. Beyond the last lane, operations are drawn over each other. */
function lanesOf(row: Int32Array, rows: number, operations: Operations): Pick<Rows, 'lane' | 'lanes'> {
  const freeAt = new Float64Array(rows * maxLanes);
  const lane = new Uint8Array(operations.length);
  let lanes = 1;
  for (let op = 0; op < operations.length; op++) {
    const base = (row[op] as number) * maxLanes;
    const begin = operations.begin[op] as number;
    let chosen = 0;
    while (chosen < maxLanes - 1 && (freeAt[base + chosen] as number) > begin) chosen++;
    // An operation without a completion does not occupy its lane, because its thread continued.
    const end = operations.isCompleted(op) ? (operations.end[op] as number) : begin + 1;
    freeAt[base + chosen] = Math.max(freeAt[base + chosen] as number, end);
    lane[op] = chosen;
    lanes = Math.max(lanes, chosen + 1);
  }
  return { lane, lanes };
}
