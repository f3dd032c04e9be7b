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
  isSearched,
  maxForVersionOrders,
  rulesOf,
  type ShouldStop,
} from './decide-level.ts';
import { findBrokenWindow, findWindow } from './find-broken-window.ts';
import { inferCases } from './infer-cases.ts';
import type { CycleRules } from './infer-cycle.ts';
import { type RegisterReads, registerReads } from './register-reads.ts';
import type { Rows } from './search-version-orders.ts';
import { selectTransactions } from './select-transactions.ts';
import { shrinkViolation } from './shrink-violation.ts';

/** Strong levels come first, because one that holds implies the weaker ones. */
const levelsInCheckOrder: readonly Level[] = [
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

/** The time limit for the levels that were not requested, and for the explanation. */
const secondaryTimeoutMs = 10_000;
/** After the deadline, levels that need no search get this long, and the explanation as long again. */
const graceMs = 400;
/** The number of transactions examined together for a contradiction that needs no search. */
const windowSize = 1_000;
/** The maximum number of transactions to search for a cycle. Shrinking leaves more only if time ran out. */
const maxExplainedTransactions = 600;

/** The `requested` level is decided first, and gets the whole time budget. */
export function checkRegisters(
  table: TransactionTable,
  reads: RegisterReads,
  requested: Level,
  budget: Budget,
): IsolationAnalysis {
  const { anomalies } = reads;
  const verdicts = new LevelVerdicts();
  verdicts.set('read-uncommitted', 'holds');
  for (const name of anomalies.names) {
    for (const level of weakestBrokenBy[name]) verdicts.set(level, 'broken');
  }
  const shouldStop = stopConditionOf(budget);
  const shouldStopWeak = stopConditionOf(withMoreTime(graceMs, budget));
  const extendedBudget = withMoreTime(2 * graceMs, budget);
  let furthest: number | undefined;
  decide(requested, shouldStop);
  const isOutOfTime = shouldStop();
  const shouldStopOthers = stopConditionOf(withDeadline(secondaryTimeoutMs, budget));
  for (const level of levelsInCheckOrder)
    decide(level, isSearched(level) ? shouldStopOthers : shouldStopWeak);
  const shown = new Set(anomalies.names.flatMap((name) => weakestBrokenBy[name]));
  const explained = verdicts.weakestBroken.filter(
    (level) => impliedBy[requested].has(level) && !shown.has(level),
  );
  const shouldStopCycles = stopConditionOf(withDeadline(secondaryTimeoutMs, extendedBudget));
  const cycles = explained.flatMap(
    (level) => explainLevel(table, reads, level, furthest, shouldStopCycles) ?? [],
  );
  return {
    table,
    verdicts,
    anomalies,
    cycles,
    writeOf: ({ about }) => (about < 0 ? undefined : about),
    ...(verdicts.isOpen(requested) && {
      isOutOfTime,
      reason: isOutOfTime
        ? 'the check ran out of time'
        : `registers do not reveal the order of their writes, and with more than ${maxForVersionOrders.toLocaleString('en-US')} transactions there are too many orders to try; list-append histories can always be decided`,
    }),
  };

  function decide(level: Level, shouldStop: ShouldStop): void {
    if (!verdicts.isOpen(level) || shouldStop()) return;
    if (level === 'strict-serializable') {
      const strict = decideStrict(table, reads, shouldStop);
      furthest = strict.furthest;
      verdicts.set(level, strict.verdict);
      return;
    }
    // The search for a strict order got stuck where the transactions contradict each other.
    const rows =
      furthest === undefined ? undefined : brokenRowsAround(table, reads, furthest, level, shouldStop);
    verdicts.set(level, rows === undefined ? decideLevel(table, reads, level, shouldStop) : 'broken');
  }
}

export function stopConditionOf(budget: Budget): ShouldStop {
  return () => budget.giveUp(0) !== undefined;
}

/** Decides a single level, which is cheaper. */
export function checkRegisterLevel(
  table: TransactionTable,
  reads: RegisterReads,
  level: Level,
  shouldStop: ShouldStop,
): LevelVerdict {
  const broken = reads.anomalies.names.flatMap((name) => weakestBrokenBy[name]);
  if (broken.some((each) => impliedBy[level].has(each))) return 'broken';
  return decideLevel(table, reads, level, shouldStop);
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

/** Finds a cycle of a few transactions that violate the level on their own. */
function explainLevel(
  table: TransactionTable,
  reads: RegisterReads,
  level: Level,
  furthest: number | undefined,
  shouldStop: ShouldStop,
): LevelCycle | undefined {
  const committedIn = ({ from, to }: Rows): readonly number[] =>
    Array.from({ length: to - from }, (_, i) => from + i).filter((t) => reads.committed[t] === 1);
  const isBroken = (subset: readonly number[]): boolean => {
    if (shouldStop()) return false;
    const selected = selectTransactions(table, reads, subset);
    return decideLevel(selected, registerReads(selected), level, shouldStop) === 'broken';
  };
  const around =
    furthest === undefined ? undefined : brokenRowsAround(table, reads, furthest, level, shouldStop);
  const window = isSearched(level)
    ? (around ?? findBrokenWindow(table, reads, rulesOf[level], shouldStop))
    : findWindow(table.size, windowSize, (rows) => isBroken(committedIn(rows)), shouldStop);
  if (shouldStop()) return undefined;
  const rows = shrinkViolation(committedIn(window ?? { from: 0, to: table.size }), isBroken);
  if (rows.length > maxExplainedTransactions) return undefined;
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
