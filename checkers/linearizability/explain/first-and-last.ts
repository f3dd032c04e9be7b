// Finds when a history began and ceased to be wrong. The violations that are explained are the worst ones, on a few keys.

import { type Budget, withDeadline } from '../../checker.ts';
import type { WrongAnswer } from '../../counterexample.ts';
import { modelGuard } from '../../custom-model/model-guard.ts';
import type { Invalid } from '../algorithm.ts';
import { invalidityTest, type Shrunk, shrink } from '../shrink/shrink.ts';
import { prefix } from '../shrink/subhistories.ts';
import type { Subhistory } from '../subhistory.ts';
import { MAX_STALEST_READ_OPERATIONS, missedWrites } from './oldest-read.ts';

const MAX_SEARCH_MS = 3000;
const MAX_CONFIGURATIONS = 200_000;

type Proof = Pick<Shrunk, 'culprit' | 'operations' | 'refusals'>;

/**
 * `shrunk` has the first violation of the keys that were already shrunk. After a key's first violation its state is unknown, so
 * only reads of replaced values count from there on.
 */
export function firstAndLastWrong<State>(
  invalidKeys: readonly { readonly subhistory: Subhistory<State>; readonly decision: Invalid }[],
  shrunk: ReadonlyMap<Subhistory<State>, Shrunk>,
  budget: Budget,
): WrongAnswer[] {
  const limits = { budget: withDeadline(MAX_SEARCH_MS, budget), configurations: MAX_CONFIGURATIONS };
  let first: Proof | undefined;
  let last: Proof | undefined;
  const include = (proof: Proof): void => {
    // Time may have run out before the wrong result was located.
    if (proof.refusals?.length === 0) return;
    const { completedAt } = proof.culprit;
    if (first === undefined || completedAt < first.culprit.completedAt) first = proof;
    if (last === undefined || completedAt > last.culprit.completedAt) last = proof;
  };
  for (const proof of shrunk.values()) include(proof);
  for (const { subhistory, decision } of invalidKeys) {
    const { model, size } = subhistory;
    if (size > MAX_STALEST_READ_OPERATIONS || limits.budget.giveUp(0) !== undefined) continue;
    const guard = modelGuard(model, budget);
    guard(() => {
      const all = subhistory.operations();
      for (const { newer, read } of missedWrites(model, all))
        include({ culprit: read, operations: [newer, read] });
      const end = first?.culprit.completedAt ?? 0;
      if (shrunk.has(subhistory) || (decision.reached ?? 0) >= end) return;
      if (invalidityTest(model, limits)(prefix(model, all, end - 1), 'initial'))
        include(shrink(subhistory, decision, limits.budget));
    });
  }
  return [first, last]
    .filter((proof) => proof !== undefined)
    .map(({ culprit, operations, refusals }) => ({
      culprit: culprit.id,
      operations: refusals === undefined ? operations : [culprit],
    }));
}
