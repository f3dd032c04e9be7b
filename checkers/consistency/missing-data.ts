// Decides whether data is lost or only missing. Unless the history shows a lasting loss, a read that misses it counts as stale.

import type { CheckResult } from '../checker.ts';
import type { Counterexample } from '../counterexample.ts';
import type { History } from '../history/history.ts';
import { areExplained, isLoss } from '../known-violations.ts';
import { missedChange } from '../linearizability/explain/deleted-key.ts';
import { rewordViolations } from '../reword-violations.ts';
import { hasLastingLoss } from './lasting-loss.ts';

/** The checkers whose violations mean that the history is not linearizable. Others wait for the store before they report a loss. */
export const linearizabilityCheckers: readonly string[] = ['linearizable', 'set'];

/** `checker` is the name of the checker that gave the result. */
export function withMissingData(checker: string, result: CheckResult, history: History): CheckResult {
  if (!linearizabilityCheckers.includes(checker)) return result;
  return hasLastingLoss(history, result.counterexamples ?? []) ? result : rewordViolations(result, asMissing);
}

/** Whether there are violations, and each is of a `known` kind or a symptom of one, as `withMissingData` will name it. */
export function areKnown(
  history: History,
  violations: readonly Counterexample[],
  known: readonly string[],
): boolean {
  if (known.length === 0) return false;
  return areExplained(hasLastingLoss(history, violations) ? violations : violations.map(asMissing), known);
}

/** A loss that the history does not show to last. */
export function asMissing(violation: Counterexample): Counterexample {
  const { shape, happened, operations, culprit } = violation;
  if (happened === undefined || !isLoss(violation)) return violation;
  const title = `missing ${missedData(violation)}`;
  const key = operations.find(({ id }) => id === culprit)?.call.key;
  const sentence = `${title}${key === undefined ? '' : ` on key ${key}`}: ${happened}`;
  return { ...violation, shape: 'stale-read', mayBeLost: true, suspectedLoss: shape, title, sentence };
}

/** What to call the data that a loss is about. */
export function missedData(loss: Counterexample): string {
  if (loss.shape === 'lost-write') return missedChange(loss);
  return loss.shape === 'lost-append' ? 'append' : 'element';
}

/** For the search for causes, to which missing data looks like lost data. */
export function asSuspectedLoss(violation: Counterexample): Counterexample {
  const { suspectedLoss } = violation;
  return suspectedLoss === undefined ? violation : { ...violation, shape: suspectedLoss, mayBeLost: false };
}
