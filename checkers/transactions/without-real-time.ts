// Some tools record the order of each session only. The events of such a history have an order, but it says nothing about real time.

import { marks } from '../formats/rules/imported-operation.ts';
import type { History } from '../history/history.ts';
import type { IsolationAnalysis } from './isolation-analysis.ts';
import { type Level, LevelVerdicts, levels } from './levels.ts';
import type { TransactionTable } from './transaction-table.ts';

const timedLevels: ReadonlySet<Level> = new Set(['strong-snapshot-isolation', 'strict-serializable']);

export function hasRealTime(history: History): boolean {
  for (let index = 0; index < history.length; index++) {
    if (!history.isNemesis(index)) return history.op(index).ext?.[marks.order] !== 'sessions';
  }
  return true;
}

/** The strongest level that can be checked for the history. */
export function strongestLevel({ hasRealTime }: TransactionTable): Level {
  return hasRealTime ? 'strict-serializable' : 'strong-session-serializable';
}

/** Discards the verdicts on real-time levels, which are then violated only if a weaker level is. */
export function withoutRealTime(analysis: IsolationAnalysis): IsolationAnalysis {
  const verdicts = new LevelVerdicts();
  for (const level of levels) if (!timedLevels.has(level)) verdicts.set(level, analysis.verdicts.get(level));
  const reason = 'the history has session order but no real-time order';
  return { ...analysis, verdicts, reason: analysis.reason ?? reason };
}
