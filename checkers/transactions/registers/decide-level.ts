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
/** Attempts of the search for a serial order: some seconds. */
const attempts = 50_000_000;
const fewAttempts = 5_000_000;
/** The number of transactions that the first search takes back before it gives up. */
const patience = 20_000;
/** The step limit for levels whose other searches are slower: a second or two. */
const maxStepsOfSlowLevels = 200_000;

/** Whether the time for the whole check has passed. */
export type IsOver = () => boolean;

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
  isOver: IsOver,
): LevelVerdict {
  // Without a known version order, the writes alone contradict nothing.
  if (level === 'read-uncommitted') return 'holds';
  if (level === 'strict-serializable') return decideStrict(table, reads, isOver).verdict;
  if (isSearched(level)) return decideSearched(table, reads, rulesOf[level], isOver);
  const isKept = keepsWeakLevel(table, reads, level, { isOver });
  return isKept === undefined ? 'unknown' : isKept ? 'holds' : 'broken';
}

function decideSearched(
  table: TransactionTable,
  reads: RegisterReads,
  rules: SearchRules,
  isOver: IsOver,
): LevelVerdict {
  const searched = searchOrder(table, reads, rules, isOver);
  if (searched !== 'unknown') return searched;
  if (table.size <= maxForVersionOrders) return searchVersionOrders(table, reads, rules, { isOver });
  return findBrokenWindow(table, reads, rules, isOver) === undefined ? 'unknown' : 'broken';
}

/** Looks for a serial order of the transactions, or of their halves. */
function searchOrder(
  table: TransactionTable,
  reads: RegisterReads,
  { snapshots = false, time }: SearchRules,
  isOver: IsOver,
): LevelVerdict {
  // A serial order of whole transactions is found sooner, and proves snapshot isolation too.
  if (snapshots && searchOrder(table, reads, { time }, isOver) === 'holds') return 'holds';
  const search = (sessions: boolean, early?: 'stale' | 'all'): LevelVerdict => {
    const split = splitTransactions(table, reads, { snapshots, sessions }, isOver);
    if (split === undefined) return 'unknown';
    const { table: parts, marks } = split;
    const readsOfParts = registerReads(parts);
    if (early !== undefined && !isOver()) ignoreRealTime(parts, readsOfParts, early);
    if (isOver()) return 'unknown';
    const limits = {
      attempts: early === 'all' ? fewAttempts : attempts,
      patience: maxStepsOfSlowLevels,
      isOver,
    };
    return searchSerialOrder(parts, readsOfParts, limits, marks).verdict;
  };
  if (time === 'real time') return search(false);
  // An order that also respects real time or sessions is found sooner, and proves the level too. But no violation is proved.
  const holds =
    search(false) === 'holds' ||
    search(true, 'stale') === 'holds' ||
    (time === undefined ? search(false, 'stale') : search(true, 'all')) === 'holds';
  return holds ? 'holds' : 'unknown';
}

/** Searches with a small budget, checks whether the transactions around the dead end contradict each other, then continues. */
export function decideStrict(table: TransactionTable, reads: RegisterReads, isOver: IsOver): SerialSearch {
  const quick = searchSerialOrder(table, reads, { attempts, patience, isOver });
  if (quick.verdict !== 'unknown' || isOver()) return quick;
  if (brokenRowsAround(table, reads, quick.furthest, 'strict-serializable', isOver) !== undefined)
    return { ...quick, verdict: 'broken' };
  return searchSerialOrder(table, reads, { attempts, patience: Infinity, isOver });
}

/** Transactions around this event that alone violate the level. */
export function brokenRowsAround(
  table: TransactionTable,
  reads: RegisterReads,
  event: number,
  level: Level,
  isOver: IsOver,
): Rows | undefined {
  const rules = isSearched(level) ? rulesOf[level] : undefined;
  if (rules === undefined) return undefined;
  let middle = table.completed
    .subarray(0, table.size)
    .findIndex((completed) => completed !== NEVER && completed >= event);
  if (middle === -1) middle = table.size;
  return [100, 300]
    .map((width) => ({ from: Math.max(0, middle - width), to: Math.min(table.size, middle + width) }))
    .find((rows) => searchVersionOrders(table, reads, rules, { rows, orders: 2_000, isOver }) === 'broken');
}

export function isSearched(level: Level): level is SearchedLevel {
  return Object.hasOwn(rulesOf, level);
}
