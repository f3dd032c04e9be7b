// Selects a few operations. If they violate a guarantee, so does the whole history.

import { type RegisterReads, registerReads } from '../transactions/registers/register-reads.ts';
import { selectTransactions } from '../transactions/registers/select-transactions.ts';
import type { ElementTable } from './element-table.ts';

/** Operations, and which write each read saw. */
export interface Operations extends ElementTable {
  readonly reads: RegisterReads;
}

/** A few rows as a table of their own. */
export interface Selection extends Operations {
  readonly rows: readonly number[];
}

/** `rows` are increasing. */
export function selectRows(
  { table, reads, inOrder, shownBy }: Operations,
  rows: readonly number[],
): Selection {
  const indexes = new Map(rows.map((row, index) => [row, index]));
  const shown = inOrder.flatMap(([first, second], i) => {
    if (!indexes.has(first)) return [];
    const [a, b, reader] = [first, second, shownBy[i]!].map((row) => indexes.get(row));
    return a === undefined || b === undefined || reader === undefined ? [] : [{ a, b, reader }];
  });
  const selected = selectTransactions(table, reads, rows);
  return {
    table: selected,
    reads: registerReads(selected),
    inOrder: shown.map(({ a, b }) => [a, b]),
    shownBy: shown.map(({ reader }) => reader),
    rows,
  };
}

/** Sorts the rows, and adds the reads that show the order of their elements. */
export function withOrderingReads({ inOrder, shownBy }: Operations, rows: readonly number[]): number[] {
  const selected = new Set(rows);
  const readers = shownBy.filter((_, i) => inOrder[i]!.every((row) => selected.has(row)));
  return [...new Set([...rows, ...readers])].sort((a, b) => a - b);
}
