// Calls data missing instead of lost, unless the history shows a lasting loss. Shapes stay as they are, because gates accept them.

import type { CheckResult } from '../checker.ts';
import type { Counterexample } from '../counterexample.ts';
import type { History } from '../history/history.ts';
import { rewordViolations } from '../reword-violations.ts';
import { hasLastingLoss } from './lasting-loss.ts';

/** The checkers whose violations mean that the history is not linearizable. Others wait for the store before they report a loss. */
export const linearizabilityCheckers: readonly string[] = ['linearizable', 'set'];

/** `checker` is the name of the checker that gave the result. */
export function withMissingData(checker: string, result: CheckResult, history: History): CheckResult {
  if (!linearizabilityCheckers.includes(checker)) return result;
  return hasLastingLoss(history, result.counterexamples ?? []) ? result : rewordViolations(result, asMissing);
}

export function asMissing(violation: Counterexample): Counterexample {
  const { title, sentence } = violation;
  if (title === undefined || !/^lost (?:write|delete|element|append)$/.test(title)) return violation;
  const missing = title.replace('lost', 'missing');
  return { ...violation, title: missing, sentence: sentence.replace(title, missing) };
}

/** It goes by the sentence, since gates and campaigns store no counterexamples. A clause about the adapter may come first. */
export function isOnlyMissing({ sentence }: Pick<Counterexample, 'sentence'>): boolean {
  return /(?:^|; )missing (?:write|delete|element|append)\b/.test(sentence);
}
