// Checks register transactions with unique values at all isolation levels.

import { weakestBrokenBy } from '../anomalies.ts';
import { type IsolationAnalysis, type LevelCycle, outOfTime } from '../isolation-analysis.ts';
import {
  furtherOf,
  impliedBy,
  type Level,
  type LevelDecision,
  type LevelVerdict,
  LevelVerdicts,
} from '../levels.ts';
import type { TransactionTable } from '../transaction-table.ts';
import { type ShouldStop, shareOf } from '../work-limit.ts';
import { decideLevel } from './decide-level.ts';
import { explainLevel } from './explain-level.ts';
import type { RegisterReads } from './register-reads.ts';

/**
 * One level that holds implies the weaker ones, and one that is broken breaks the stronger ones. Most histories are strict
 * serializable. The levels that need no search come next, because they are the cheapest.
 */
const levelsInCheckOrder: readonly Level[] = [
  'strict-serializable',
  'causal',
  'read-atomic',
  'strong-session-serializable',
  'repeatable-read',
  'read-committed',
  'strong-snapshot-isolation',
  'strong-session-snapshot-isolation',
  'snapshot-isolation',
];

/** Only the `requested` level may use the whole budget. With `isEnough`, no other level is decided if that one holds. */
export function checkRegisters(
  table: TransactionTable,
  reads: RegisterReads,
  requested: Level,
  shouldStop: ShouldStop,
  { isEnough = false } = {},
): IsolationAnalysis {
  const { anomalies } = reads;
  const shown = new Set(anomalies.names.flatMap((name) => weakestBrokenBy[name]));
  const verdicts = new LevelVerdicts();
  const decisions = new Map<Level, LevelDecision>();
  // These two levels are the same search.
  const target = requested === 'serializable' ? 'repeatable-read' : requested;
  verdicts.set('read-uncommitted', 'holds');
  for (const level of shown) verdicts.set(level, 'broken');

  decide(target, shareOf(table, shouldStop));
  // The explanation of a weaker level says more, but the time may not last for it.
  const firstCycle = explain(target);
  const others = isEnough && verdicts.get(target) === 'holds' ? [] : levelsInCheckOrder;
  for (const level of others) if (level !== target) decide(level, shareOf(table, shouldStop));
  // A hard search comes last, because another level may settle it.
  const isHard = verdicts.isOpen(target);
  decide(target, shouldStop);

  const violated = verdicts.weakestBroken.filter((level) => impliedBy[requested].has(level));
  const cycles = violated.flatMap(
    (level) => (level === target && !isHard ? firstCycle : explain(level)) ?? [],
  );
  const isExplained = cycles.length > 0 || violated.some((level) => shown.has(level));
  return {
    table,
    verdicts,
    anomalies,
    cycles: isExplained || firstCycle === undefined ? cycles : [firstCycle],
    writeOf: ({ about }) => (about < 0 ? undefined : about),
    ...(verdicts.isOpen(requested) && outOfTime(table, decisions.get(target))),
  };

  function decide(level: Level, limit: ShouldStop): void {
    if (!verdicts.isOpen(level) || limit(0)) return;
    const decision = decideLevel(table, reads, level, limit);
    decisions.set(level, furtherOf(decisions.get(level), decision));
    verdicts.set(level, decision.verdict);
    if (level === 'repeatable-read') verdicts.set('serializable', decision.verdict);
  }

  function explain(level: Level): LevelCycle | undefined {
    const decision = decisions.get(level);
    if (decision?.verdict !== 'broken' || shouldStop(0)) return undefined;
    return explainLevel(table, reads, level, decision.findRows(), shouldStop);
  }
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
  return decideLevel(table, reads, level, shouldStop).verdict;
}
