// Looks for a lost write anywhere on a key. Its first violation may be a harmless stale read.

import type { Budget } from '../../checker.ts';
import type { Operation } from '../../history/operation.ts';
import type { Model } from '../../model.ts';
import { stateKeys } from '../shrink/direct-contradiction.ts';
import type { Shrunk } from '../shrink/shrink.ts';
import type { ExplanationInput } from './explanation.ts';
import { missedWrites, proofOfMiss } from './oldest-read.ts';
import { fateOf } from './write-fate.ts';

/** Each try reads all operations of the key. This limits their total. */
const MAX_OPERATIONS = 200_000;

/** Tries the last read that missed each write, the latest first. `isWanted` limits the writes. */
export function findLoss<State>(
  input: Omit<ExplanationInput<State>, 'shrunk'>,
  budget: Budget,
  isWanted: (write: Operation) => boolean = () => true,
): Shrunk | undefined {
  // An object with its own explanations, such as a lock, has no lost writes.
  if (input.model.type?.explain !== undefined) return undefined;
  const lastMisses = new Map(missedWrites(input.model, input.all).map(({ newer, read }) => [newer, read]));
  const tried = [...lastMisses]
    .filter(([newer]) => isWanted(newer))
    .sort(([, a], [, b]) => b.id - a.id)
    .slice(0, Math.ceil(MAX_OPERATIONS / input.all.length));
  for (const [newer, read] of tried) {
    if (budget.giveUp(0) !== undefined) break;
    if (isDoubleCas(input.model, newer, read)) continue;
    const shrunk = proofOfMiss(newer, read);
    if (fateOf({ ...input, shrunk }, newer).isLost === true) return shrunk;
  }
  return undefined;
}

/** Two successful cas from one value have a name of their own. */
function isDoubleCas<State>(model: Model<State>, newer: Operation, read: Operation): boolean {
  const [first, second] = [stateKeys(model, newer), stateKeys(model, read)];
  return second.leaves !== undefined && first.needs === second.needs;
}
