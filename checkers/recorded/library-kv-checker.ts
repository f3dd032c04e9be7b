// The key-value checker that the library exports.

import type { Checker } from '../checker.ts';
import { kvChecker as plainChecker } from '../objects/kv/kv-checker.ts';
import type { Answers } from '../readings/questions.ts';
import { origins } from './history-origin.ts';

/**
 * `allow`: the guarantees that are waived. `known`: kinds of violations behind which the check looks for others. A history from
 * `readHistoryFile` is checked as `faultline check --model kv` checks its file.
 */
export function kvChecker(
  allow: readonly string[] = [],
  answers: Answers = {},
  known: readonly string[] = [],
): Checker {
  return {
    name: 'kv',
    async check(history, budget) {
      const origin = origins.get(history);
      const assume = { ...origin?.assume, ...answers };
      const checker = plainChecker(allow, assume, known);
      if (origin === undefined) return checker.check(history, budget);
      const { checkAsKv } = await import('./check-origin.ts');
      return checkAsKv({ ...origin, assume }, checker, budget);
    },
  };
}
