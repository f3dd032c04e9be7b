// Decides one isolation level for register transactions that have no anomalies individually.

import type { Level, LevelDecision } from '../levels.ts';
import type { RowPair, TransactionTable } from '../transaction-table.ts';
import type { OrderRules } from '../version-orders/intervals.ts';
import { searchVersionOrders } from '../version-orders/search-version-orders.ts';
import type { ShouldStop } from '../work-limit.ts';
import { decideWeakLevel, type WeakLevel } from './decide-weak-level.ts';
import type { RegisterReads } from './register-reads.ts';

export type SearchedLevel = Exclude<Level, 'read-uncommitted' | WeakLevel>;

/** Repeatable read equals serializability, because a history has no predicate reads. */
export const rulesOf: Readonly<Record<SearchedLevel, OrderRules>> = {
  'repeatable-read': {},
  'snapshot-isolation': { snapshots: true },
  serializable: {},
  'strong-session-snapshot-isolation': { snapshots: true, time: 'sessions' },
  'strong-snapshot-isolation': { snapshots: true, time: 'real time' },
  'strong-session-serializable': { time: 'sessions' },
  'strict-serializable': { time: 'real time' },
};

/** In each pair of `known`, the first row wrote a key before the second. */
export function decideLevel(
  table: TransactionTable,
  reads: RegisterReads,
  level: Level,
  shouldStop: ShouldStop,
  known: readonly RowPair[] = [],
): LevelDecision {
  // Without a known version order, the writes alone contradict nothing.
  if (level === 'read-uncommitted') return { verdict: 'holds' };
  return isSearched(level)
    ? searchVersionOrders(table, reads, { ...rulesOf[level], known }, shouldStop)
    : decideWeakLevel(table, reads, level, known, shouldStop);
}

export function isSearched(level: Level): level is SearchedLevel {
  return Object.hasOwn(rulesOf, level);
}
