// Removes all reads at once that can only show known kinds of violations. Finding each one would take a check of the whole key.

import type { Operation } from '../../history/operation.ts';
import { isExplained } from '../../known-violations.ts';
import type { Model } from '../../model.ts';
import { stateKeys } from '../shrink/direct-contradiction.ts';
import { isRead } from './nil-reads.ts';

/** The reads of a register that it removes may still show a lost write; see lasting-losses.ts. */
export function withoutKnownReads<State>(
  model: Model<State>,
  operations: readonly Operation[],
  known: readonly string[],
): readonly Operation[] {
  const { type } = model;
  const shapes = type?.explain === undefined ? (['other'] as const) : type.readShapes;
  if (shapes?.every((shape) => isExplained({ shape }, known)) !== true) return operations;
  if (model.move === undefined) return operations.filter((operation) => !isRead(operation));
  const firstWriteStarts = new Map<string | number | undefined, number>([[model.key(model.init()), -1]]);
  for (const operation of operations) {
    const { leaves } = stateKeys(model, operation);
    if (leaves !== undefined) firstWriteStarts.getOrInsert(leaves, operation.invokedAt);
  }
  const readsWrittenValue = (read: Operation): boolean =>
    (firstWriteStarts.get(stateKeys(model, read).needs) ?? Infinity) < read.completedAt;
  return operations.filter((operation) => !isRead(operation) || !readsWrittenValue(operation));
}
