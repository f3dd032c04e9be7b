// Searches for a violation among transactions that completed at about the same time. If a subset violates a level, so does
// the whole history.

import type { TransactionTable } from '../transaction-table.ts';
import type { ShouldStop } from './decide-level.ts';
import type { RegisterReads } from './register-reads.ts';
import { type Rows, type SearchRules, searchVersionOrders } from './search-version-orders.ts';

/** Kept small: the search is exponential in the worst case, and most contradictions are between nearby transactions. */
const width = 100;
const ordersPerWindow = 500;

export function findBrokenWindow(
  table: TransactionTable,
  reads: RegisterReads,
  rules: SearchRules,
  shouldStop: ShouldStop,
): Rows | undefined {
  return findWindow(
    table.size,
    width,
    (rows) =>
      searchVersionOrders(table, reads, rules, { rows, orders: ordersPerWindow, shouldStop }) === 'broken',
    shouldStop,
  );
}

/** Adjacent windows overlap by half. */
export function findWindow(
  size: number,
  width: number,
  isBroken: (rows: Rows) => boolean,
  shouldStop: ShouldStop,
): Rows | undefined {
  for (let from = 0; from < size && !shouldStop(); from += width / 2) {
    const rows = { from, to: Math.min(size, from + width) };
    if (isBroken(rows)) return rows;
  }
  return undefined;
}
