// Finds the wrong results on all invalid keys, of which only a few are explained.

import type { Budget } from '../../checker.ts';
import type { WrongAnswer } from '../../counterexample.ts';
import { modelGuard } from '../../custom-model/model-guard.ts';
import type { Invalid } from '../algorithm.ts';
import type { Share } from '../shrink/share.ts';
import { type Shrunk, shrink } from '../shrink/shrink.ts';
import { prefix } from '../shrink/subhistories.ts';
import { type Subhistory, subhistoryOf } from '../subhistory.ts';
import { MAX_STALEST_READ_OPERATIONS, missedWrites, proofOfMiss } from './oldest-read.ts';

export interface Proof<State> {
  readonly subhistory: Subhistory<State>;
  readonly shrunk: Shrunk;
}

/**
 * `shrunk` has the first violation of the keys that were already shrunk. After a key's first violation its state is unknown, so
 * only reads of replaced values count from there on. The result is sorted by completion.
 */
export function wrongResults<State>(
  invalidKeys: readonly { readonly subhistory: Subhistory<State>; readonly decision: Invalid }[],
  shrunk: ReadonlyMap<Subhistory<State>, Shrunk>,
  budget: Budget,
  share: Share,
): Proof<State>[] {
  const proofs: Proof<State>[] = [];
  let firstEnd: number | undefined;
  const include = (subhistory: Subhistory<State>, proof: Shrunk): void => {
    // Time may have run out before the wrong result was located.
    if (proof.refusals?.length === 0) return;
    proofs.push({ subhistory, shrunk: proof });
    firstEnd = Math.min(firstEnd ?? Infinity, proof.culprit.completedAt);
  };
  for (const [subhistory, proof] of shrunk) include(subhistory, proof);
  for (const { subhistory, decision } of invalidKeys) {
    const { model, size } = subhistory;
    if (size > MAX_STALEST_READ_OPERATIONS || budget.giveUp(0) !== undefined) continue;
    const guard = modelGuard(model, budget);
    guard(() => {
      const all = subhistory.operations();
      for (const { newer, read } of missedWrites(model, all)) include(subhistory, proofOfMiss(newer, read));
      const end = firstEnd ?? 0;
      if (shrunk.has(subhistory) || (decision.reached ?? 0) >= end) return;
      if (share.decide(subhistoryOf(model, prefix(model, all, end - 1)))?.validity === 'invalid')
        include(subhistory, shrink(subhistory, decision, share));
    });
  }
  return proofs.sort((a, b) => a.shrunk.culprit.completedAt - b.shrunk.culprit.completedAt);
}

export function firstAndLast<State>(proofs: readonly Proof<State>[]): WrongAnswer[] {
  return [proofs[0]?.shrunk, proofs.at(-1)?.shrunk]
    .filter((proof) => proof !== undefined)
    .map(({ culprit, operations, refusals }) => ({
      culprit: culprit.id,
      operations: refusals === undefined ? operations : [culprit],
    }));
}
