// Finds the first operation that missed a lost write.

import type { Counterexample } from '../../counterexample.ts';
import type { Operation } from '../../history/operation.ts';
import type { Model } from '../../model.ts';
import { stateKeys } from '../shrink/direct-contradiction.ts';
import type { Shrunk } from '../shrink/shrink.ts';
import { isBefore } from './explanation.ts';
import { proofOfMiss } from './oldest-read.ts';

/**
 * `operations` are a write and a later read of the value that it had replaced. Every operation that began after the write, and
 * observed that value, is as impossible as the read. Returns the proof for the one that completed first after another
 * value was last seen, unless that is the read.
 */
export function firstReadOfLoss<State>(
  model: Model<State>,
  all: readonly Operation[],
  { operations: [write, read] }: Pick<Counterexample, 'operations'>,
): Shrunk | undefined {
  if (write === undefined || read === undefined) return undefined;
  const { needs } = stateKeys(model, read);
  if (needs === undefined) return undefined;
  const lastSeen = all.findLast(
    (one) => one.invokedAt < read.invokedAt && (stateKeys(model, one).needs ?? needs) !== needs,
  );
  const culprit = all
    .filter((one) => one.invokedAt > write.completedAt && stateKeys(model, one).needs === needs)
    .filter((one) => lastSeen === undefined || !isBefore(one, lastSeen))
    .reduce((first, one) => (one.completedAt < first.completedAt ? one : first), read);
  if (culprit === read) return undefined;
  return proofOfMiss(write, culprit);
}
