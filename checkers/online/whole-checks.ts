// The checks that have no incremental form, and are cheap enough to repeat during a run.

import { budget } from '../checker.ts';
import { firstAnomaly, type ObjectAnalysis } from '../objects/object-checker.ts';
import type { Level } from '../transactions/levels.ts';
import { tableOfHistory } from '../transactions/table-of-history.ts';
import { checkTransactions, isBroken, resultOf } from '../transactions/transactional.ts';
import type { WholeCheck } from './repeated-check.ts';

const checkMs = 200;
const explanationMs = 5_000;

export function transactionCheck(level: Level = 'strict-serializable'): WholeCheck {
  return {
    subject: 'transactions',
    maxOps: 500_000,
    findViolation(history) {
      if (!isBroken(tableOfHistory(history), level, budget({ timeMs: checkMs }))) return undefined;
      const checked = checkTransactions(tableOfHistory(history), level, budget({ timeMs: explanationMs }));
      return resultOf(history, checked, { consistency: level }).summary;
    },
  };
}

export function objectCheck(analysis: ObjectAnalysis, allow: readonly string[] = []): WholeCheck {
  return {
    subject: 'operations',
    maxOps: 100_000,
    findViolation: (history) => firstAnomaly(analysis, history, allow)?.sentence,
  };
}
