// Chooses the violation that all reports are about: the earliest of the worst kind, which is the nearest to its cause.

import type { Counterexample } from '../../counterexample.ts';
import type { History } from '../../history/history.ts';
import { isLostDelete } from './deleted-key.ts';
import type { Proof } from './wrong-results.ts';

/** Only its explanation tells a proof's kind, and each one reads all operations of its key. */
const MAX_TRIED_PROOFS = 20;

/** `ranked` begins with the worst, and `proofs` with the earliest. The result has the same signatures as `ranked`. */
export function withEarliestFirst<State>(
  history: History,
  ranked: readonly Counterexample[],
  proofs: readonly Proof<State>[],
  explain: (proof: Proof<State>) => Counterexample | undefined,
): Counterexample[] {
  const [worst] = ranked;
  if (worst === undefined || worst.validIf !== undefined) return [...ranked];
  const endOf = ({ culprit }: Counterexample): number => history.partner(culprit);
  const isAlike = (other: Counterexample): boolean =>
    other.shape === worst.shape && other.validIf === undefined && isLostDelete(other) === isLostDelete(worst);
  let earliest = ranked.filter(isAlike).reduce((a, b) => (endOf(b) < endOf(a) ? b : a));
  for (const proof of proofs.slice(0, MAX_TRIED_PROOFS)) {
    const { completedAt } = proof.shrunk.culprit;
    // A second proof for the same read cites the first write that it missed, which shows how stale it was.
    if (completedAt > endOf(earliest) || (completedAt === endOf(earliest) && ranked.includes(earliest)))
      break;
    const found = explain(proof);
    if (found !== undefined && isAlike(found)) earliest = found;
  }
  return [earliest, ...ranked.filter((other) => other.key !== earliest.key || !isAlike(other))];
}
