// Decides one isolation level for register transactions that have no anomalies individually.

import type { Level, LevelVerdict } from '../levels.ts';
import { NEVER, type TransactionTable } from '../transaction-table.ts';
import { findBrokenWindow } from './find-broken-window.ts';
import { ignoreRealTime } from './ignore-real-time.ts';
import { keepsWeakLevel, type WeakLevel } from './keeps-weak-level.ts';
import { type RegisterReads, registerReads } from './register-reads.ts';
import { type SerialSearch, searchSerialOrder } from './search-serial-order.ts';
import { type Rows, type SearchRules, searchVersionOrders } from './search-version-orders.ts';
import { splitTransactions } from './split-transactions.ts';

/** Up to this number of transactions, all version orders are searched. */
export const maxForVersionOrders = 2_000;
/** The attempt limit of the search for a serial order: a few seconds. */
const maxAttempts = 50_000_000;
const maxQuickAttempts = 5_000_000;
/** The number of transactions that the first search undoes before it gives up. */
const maxQuickBacktracks = 20_000;
/** The backtracking limit for levels whose other searches are slower: a second or two. */
const maxSlowLevelBacktracks = 200_000;

/** Returns true once the time for the whole check has run out. */
export type ShouldStop = () => boolean;

type SearchedLevel = Exclude<Level, 'read-uncommitted' | WeakLevel>;

/** Repeatable read equals serializability, because a history has no predicate reads. */
export const rulesOf: Readonly<Record<SearchedLevel, SearchRules>> = {
  'repeatable-read': {},
  'snapshot-isolation': { snapshots: true },
  serializable: {},
  'strong-session-snapshot-isolation': { snapshots: true, time: 'sessions' },
  'strong-snapshot-isolation': { snapshots: true, time: 'real time' },
  'strong-session-serializable': { time: 'sessions' },
  'strict-serializable': { time: 'real time' },
};

export function decideLevel(
  table: TransactionTable,
  reads: RegisterReads,
  level: Level,
  shouldStop: ShouldStop,
): LevelVerdict {
  // Without a known version order, the writes alone contradict nothing.
  if (level === 'read-uncommitted') return 'holds';
  if (level === 'strict-serializable') return decideStrict(table, reads, shouldStop).verdict;
  if (isSearched(level)) return decideSearched(table, reads, rulesOf[level], shouldStop);
  const holds = keepsWeakLevel(table, reads, level, { shouldStop });
  return holds === undefined ? 'unknown' : holds ? 'holds' : 'broken';
}

function decideSearched(
  table: TransactionTable,
  reads: RegisterReads,
  rules: SearchRules,
  shouldStop: ShouldStop,
): LevelVerdict {
  const searched = searchOrder(table, reads, rules, shouldStop);
  if (searched !== 'unknown') return searched;
  if (table.size <= maxForVersionOrders) return searchVersionOrders(table, reads, rules, { shouldStop });
  return findBrokenWindow(table, reads, rules, shouldStop) === undefined ? 'unknown' : 'broken';
}

/** Looks for a serial order of the transactions, or of their halves. */
function searchOrder(
  table: TransactionTable,
  reads: RegisterReads,
  { snapshots = false, time }: SearchRules,
  shouldStop: ShouldStop,
): LevelVerdict {
  // A serial order of whole transactions is found sooner, and proves snapshot isolation too.
  if (snapshots && searchOrder(table, reads, { time }, shouldStop) === 'holds') return 'holds';
  const search = (sessions: boolean, early?: 'stale' | 'all'): LevelVerdict => {
    const split = splitTransactions(table, reads, { snapshots, sessions }, shouldStop);
    if (split === undefined) return 'unknown';
    const { table: parts, marks } = split;
    const partReads = registerReads(parts);
    if (early !== undefined && !shouldStop()) ignoreRealTime(parts, partReads, early);
    if (shouldStop()) return 'unknown';
    const limits = {
      maxAttempts: early === 'all' ? maxQuickAttempts : maxAttempts,
      maxBacktracks: maxSlowLevelBacktracks,
      shouldStop,
    };
    return searchSerialOrder(parts, partReads, limits, marks).verdict;
  };
  if (time === 'real time') return search(false);
  // An order that also respects real time or sessions is found sooner, and proves the level too. Not finding
  // one proves nothing.
  const holds =
    search(false) === 'holds' ||
    search(true, 'stale') === 'holds' ||
    (time === undefined ? search(false, 'stale') : search(true, 'all')) === 'holds';
  return holds ? 'holds' : 'unknown';
}

/** Searches with a small budget, checks whether the transactions around the dead end contradict each other, then continues. */
export function decideStrict(
  table: TransactionTable,
  reads: RegisterReads,
  shouldStop: ShouldStop,
): SerialSearch {
  const quick = searchSerialOrder(table, reads, {
    maxAttempts,
    maxBacktracks: maxQuickBacktracks,
    shouldStop,
  });
  if (quick.verdict !== 'unknown' || shouldStop()) return quick;
  if (brokenRowsAround(table, reads, quick.furthest, 'strict-serializable', shouldStop) !== undefined)
    return { ...quick, verdict: 'broken' };
  return searchSerialOrder(table, reads, { maxAttempts, maxBacktracks: Infinity, shouldStop });
}

/** Transactions around this event that alone violate the level. */
export function brokenRowsAround(
  table: TransactionTable,
  reads: RegisterReads,
  event: number,
  level: Level,
  shouldStop: ShouldStop,
): Rows | undefined {
  const rules = isSearched(level) ? rulesOf[level] : undefined;
  if (rules === undefined) return undefined;
  let middle = table.completed
    .subarray(0, table.size)
    .findIndex((completed) => completed !== NEVER && completed >= event);
  if (middle === -1) middle = table.size;
  return [100, 300]
    .map((width) => ({ from: Math.max(0, middle - width), to: Math.min(table.size, middle + width) }))
    .find(
      (rows) => searchVersionOrders(table, reads, rules, { rows, orders: 2_000, shouldStop }) === 'broken',
    );
}

export function isSearched(level: Level): level is SearchedLevel {
  return Object.hasOwn(rulesOf, level);
}
