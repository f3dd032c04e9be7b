// What the checkers share when they look for other violations behind known ones, such as those that a gate accepts.

import type { CheckResult } from './checker.ts';
import { notShown } from './checklist.ts';
import type { Counterexample, ViolationShape } from './counterexample.ts';
import type { Operation } from './history/operation.ts';
import { isRead } from './history/reads.ts';

export const lostDataShapes: readonly ViolationShape[] = ['lost-write', 'lost-element', 'lost-append'];
export const staleDataShapes: readonly ViolationShape[] = [
  'stale-read',
  'reads-backwards',
  'reads-disagree',
  'other',
];

export function isLoss({ shape, mayBeLost }: Counterexample): boolean {
  return lostDataShapes.includes(shape) && mayBeLost !== true;
}

/** An element that was read can be lost although its add had not been acknowledged. */
export function losesAcknowledgedWrite(violation: Counterexample): boolean {
  const { shape, operations, culprit } = violation;
  const isAcknowledgedWrite = ({ id, call, result, completedAt }: Operation): boolean =>
    result !== undefined && !isRead(call, ['read', 'contains']) && (id === culprit || completedAt < culprit);
  return isLoss(violation) && (shape === 'lost-write' || operations.some(isAcknowledgedWrite));
}

type Shaped = Pick<Counterexample, 'shape' | 'symptoms'>;

/** Whether there are violations, and each is of a `known` kind or a symptom of one. */
export function areExplained(violations: readonly Shaped[], known: readonly string[]): boolean {
  return violations.length > 0 && violations.every((violation) => isExplained(violation, known));
}

/**
 * For a history in which nothing is hidden behind the `known` kinds. A stale read of a key with several deletes may match no
 * pattern, and accepting the kind `other` for it would accept too much.
 */
export function withoutUnnamedStaleReads<Violation extends Shaped>(
  violations: readonly Violation[],
  known: readonly string[],
): readonly Violation[] {
  const hasStaleRead = known.includes('stale-read') && violations.some(({ shape }) => shape === 'stale-read');
  return hasStaleRead ? violations.filter((each) => !shapesOf(each).includes('other')) : violations;
}

export function isExplained(violation: Shaped, known: readonly string[]): boolean {
  return known.some((kind) => shapesOf(violation).some((shape) => isSymptomOf(kind, shape)));
}

function shapesOf({ shape, symptoms = [] }: Shaped): readonly ViolationShape[] {
  return [shape, ...symptoms];
}

/** An old value shows in several ways. After a loss, any later result can be wrong, but no value can come from nowhere. */
function isSymptomOf(kind: string, shape: ViolationShape): boolean {
  if (kind === shape) return true;
  if (lostDataShapes.some((lost) => lost === kind))
    return shape !== 'never-written' && shape !== 'failed-took-effect';
  const isStale = kind === 'impossible-count' || staleDataShapes.some((stale) => stale === kind);
  return isStale && staleDataShapes.includes(shape);
}

/** The result of a check that could not look behind its known violations. Accepting those leaves this item open. */
export function withUnsearchedRest(result: CheckResult, why = 'the budget ran out'): CheckResult {
  const detail = `the rest of the history was not checked for other violations: ${why}`;
  return { ...result, checklist: [notShown({ kind: 'check', name: 'other violations' }, detail)] };
}
