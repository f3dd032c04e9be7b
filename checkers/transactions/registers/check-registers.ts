// Checks register transactions with unique values at all isolation levels.

import { type Budget, withDeadline, withMoreTime } from '../../checker.ts';
import { weakestBrokenBy } from '../anomalies.ts';
import type { CycleEdge } from '../graph/shortest-cycle.ts';
import type { IsolationAnalysis, LevelCycle } from '../isolation-analysis.ts';
import { impliedBy, type Level, type LevelVerdict, LevelVerdicts } from '../levels.ts';
import type { TransactionTable } from '../transaction-table.ts';
import {
  brokenRowsAround,
  decideLevel,
  decideStrict,
  type IsOver,
  isSearched,
  maxForVersionOrders,
  rulesOf,
} from './decide-level.ts';
import { findBrokenWindow, findWindow } from './find-broken-window.ts';
import { inferCases } from './infer-cases.ts';
import type { CycleRules } from './infer-cycle.ts';
import { type RegisterReads, registerReads } from './register-reads.ts';
import type { Rows } from './search-version-orders.ts';
import { selectTransactions } from './select-transactions.ts';
import { shrinkViolation } from './shrink-violation.ts';

/** A strong level comes first where it implies the others if it holds. */
const inOrder: readonly Level[] = [
  'strict-serializable',
  'strong-session-serializable',
  'serializable',
  'repeatable-read',
  'read-committed',
  'read-atomic',
  'causal',
  'strong-snapshot-isolation',
  'strong-session-snapshot-isolation',
  'snapshot-isolation',
];

/** For the levels that were not asked for, and for the explanation. */
const othersMs = 10_000;
/** After the time is up, levels without a search still get this long, and then the explanation as long again. */
const moreMs = 400;
/** Transactions that are looked at together for a contradiction that needs no search. */
const neighbours = 1_000;
/** Transactions among which a cycle is looked for. More are left only if the time ended. */
const maxToExplain = 600;

/** `wanted` is decided first, and gets all the time of the budget. */
export function checkRegisters(
  table: TransactionTable,
  reads: RegisterReads,
  wanted: Level,
  budget: Budget,
): IsolationAnalysis {
  const { anomalies } = reads;
  const verdicts = new LevelVerdicts();
  verdicts.set('read-uncommitted', 'holds');
  for (const name of anomalies.names) {
    for (const level of weakestBrokenBy[name]) verdicts.set(level, 'broken');
  }
  const isOver = isOverIn(budget);
  const isOverForWeak = isOverIn(withMoreTime(moreMs, budget));
  const withMore = withMoreTime(2 * moreMs, budget);
  let furthest: number | undefined;
  decide(wanted, isOver);
  const isLate = isOver();
  const isOverForOthers = isOverIn(withDeadline(othersMs, budget));
  for (const level of inOrder) decide(level, isSearched(level) ? isOverForOthers : isOverForWeak);
  const shown = new Set(anomalies.names.flatMap((name) => weakestBrokenBy[name]));
  const explained = verdicts.weakestBroken.filter(
    (level) => impliedBy[wanted].has(level) && !shown.has(level),
  );
  const isOverForCycles = isOverIn(withDeadline(othersMs, withMore));
  const cycles = explained.flatMap(
    (level) => explainLevel(table, reads, level, furthest, isOverForCycles) ?? [],
  );
  return {
    table,
    verdicts,
    anomalies,
    cycles,
    writeOf: ({ about }) => (about < 0 ? undefined : about),
    ...(verdicts.isOpen(wanted) && {
      isOutOfTime: isLate,
      reason: isLate
        ? 'the check ran out of time'
        : `registers do not reveal the order of their writes, and with more than ${maxForVersionOrders.toLocaleString('en-US')} transactions there are too many orders to try; list-append histories can always be decided`,
    }),
  };

  function decide(level: Level, isOver: IsOver): void {
    if (!verdicts.isOpen(level) || isOver()) return;
    if (level === 'strict-serializable') {
      const strict = decideStrict(table, reads, isOver);
      furthest = strict.furthest;
      verdicts.set(level, strict.verdict);
      return;
    }
    // The search for a strict order got stuck where the transactions contradict each other.
    const rows = furthest === undefined ? undefined : brokenRowsAround(table, reads, furthest, level, isOver);
    verdicts.set(level, rows === undefined ? decideLevel(table, reads, level, isOver) : 'broken');
  }
}

export function isOverIn(budget: Budget): IsOver {
  return () => budget.giveUp(0) !== undefined;
}

/** Decides a single level, which is cheaper. */
export function checkLevelOfRegisters(
  table: TransactionTable,
  reads: RegisterReads,
  level: Level,
  isOver: IsOver,
): LevelVerdict {
  const broken = reads.anomalies.names.flatMap((name) => weakestBrokenBy[name]);
  if (broken.some((each) => impliedBy[level].has(each))) return 'broken';
  return decideLevel(table, reads, level, isOver);
}

const cycleRules: Partial<Readonly<Record<Level, CycleRules>>> = {
  'read-atomic': { snapshots: true, time: 'sessions' },
  causal: { snapshots: true, time: 'sessions' },
  'snapshot-isolation': { snapshots: true },
  'strong-session-snapshot-isolation': { snapshots: true, time: 'sessions' },
  'strong-snapshot-isolation': { snapshots: true, time: 'real time' },
  'strong-session-serializable': { snapshots: false, time: 'sessions' },
  'strict-serializable': { snapshots: false, time: 'real time' },
};

/** A cycle of few transactions that alone violate the level. */
function explainLevel(
  table: TransactionTable,
  reads: RegisterReads,
  level: Level,
  furthest: number | undefined,
  isOver: IsOver,
): LevelCycle | undefined {
  const committedIn = ({ from, to }: Rows): readonly number[] =>
    Array.from({ length: to - from }, (_, i) => from + i).filter((t) => reads.committed[t] === 1);
  const isBroken = (some: readonly number[]): boolean => {
    if (isOver()) return false;
    const selected = selectTransactions(table, reads, some);
    return decideLevel(selected, registerReads(selected), level, isOver) === 'broken';
  };
  const around = furthest === undefined ? undefined : brokenRowsAround(table, reads, furthest, level, isOver);
  const window = isSearched(level)
    ? (around ?? findBrokenWindow(table, reads, rulesOf[level], isOver))
    : findWindow(table.size, neighbours, (rows) => isBroken(committedIn(rows)), isOver);
  if (isOver()) return undefined;
  const rows = shrinkViolation(committedIn(window ?? { from: 0, to: table.size }), isBroken);
  if (rows.length > maxToExplain) return undefined;
  const selected = selectTransactions(table, reads, rows);
  const selectedReads = registerReads(selected);
  const cases = inferCases(selected, selectedReads, cycleRules[level] ?? { snapshots: false }).map(
    ({ assumed, edges }) => ({ assumed: assumed.map(inWholeTable), edges: edges.map(inWholeTable) }),
  );
  if (cases.length === 0) return undefined;
  return { level, edges: cases.flatMap(({ edges }) => edges), ...(cases.length === 1 ? {} : { cases }) };

  /** The edge between the same transactions in the whole table, about the same write. */
  function inWholeTable({ from, to, kind, about, inferredFrom = [] }: CycleEdge): CycleEdge {
    return {
      from: rows[from]!,
      to: rows[to]!,
      kind,
      about: about < 0 ? about : writeIn(about),
      ...(inferredFrom.length === 0 ? {} : { inferredFrom: inferredFrom.map(inWholeTable) }),
    };
  }

  function writeIn(write: number): number {
    const t = rows[selectedReads.transactionOf[write]!]!;
    const key = selected.keyName(selected.opKey[write]!);
    for (let op = table.firstOp[t]!; op < table.firstOp[t + 1]!; op++) {
      if (table.isWrite[op] === 1 && table.opKey[op] === key && table.opValue[op] === selected.opValue[write])
        return op;
    }
    return -1;
  }
}
