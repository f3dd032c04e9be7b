// Runs two checkers on one history, in sequence.

import { type Checker, type CheckResult, isOutOfBudget, worst } from './checker.ts';
import { withMissingData } from './consistency/missing-data.ts';
import { areExplained, isExplained, withUnsearchedRest } from './known-violations.ts';

/**
 * After a violation the second checker would explain the same bug less well, so it runs only if the first finds none, or only
 * `known` kinds. It must look behind those kinds itself.
 */
export function inTurn(first: Checker, second: Checker, known: readonly string[] = []): Checker {
  return {
    name: first.name,
    async check(history, budget) {
      const result = await first.check(history, budget);
      if (result.validity === 'invalid') {
        const { counterexamples = [] } = withMissingData(first.name, result, history);
        if (!areExplained(counterexamples, known)) return result;
        const behind = withMissingData(second.name, await second.check(history, budget), history);
        return withHiddenViolations(result, behind, known);
      }
      const other = await second.check(history, budget);
      const isFirstWorse = worst([result.validity, other.validity]) !== other.validity;
      const details = { ...Object(other.details), [first.name]: result.details ?? {} };
      if (result.validity === 'valid' && isOutOfBudget(other))
        return { ...other, summary: `${other.summary}; a weaker check passed: ${result.summary}`, details };
      return { ...(isFirstWorse ? result : other), details };
    },
  };
}

function withHiddenViolations(
  result: CheckResult,
  other: CheckResult,
  known: readonly string[],
): CheckResult {
  if (other.validity === 'unknown') return withUnsearchedRest(result, other.summary);
  const hidden = (other.counterexamples ?? []).filter((found) => !isExplained(found, known));
  return {
    ...result,
    summary: hidden[0]?.sentence ?? result.summary,
    counterexamples: [...hidden, ...(result.counterexamples ?? [])],
    ...(other.checklist && { checklist: other.checklist }),
  };
}
