// Finds a key's stalest read: the one that missed an acknowledged write by the longest time. It ranks the keys, and tells
// more about the fate of that write than a read that is only milliseconds behind.

import { countSharedFaults } from '../../faults/shared-faults.ts';
import { firstIndex } from '../../first-index.ts';
import type { History } from '../../history/history.ts';
import type { Operation } from '../../history/operation.ts';
import type { Model } from '../../model.ts';
import { stateKeys } from '../shrink/direct-contradiction.ts';
import type { Shrunk } from '../shrink/shrink.ts';

export interface StaleRead {
  /** The write that was missed, and the read. */
  readonly shrunk: Shrunk;
  /** Nanoseconds between the write's completion and the read's invocation. */
  readonly age: number;
  /** The number of faults that span both the write and the read. */
  readonly faults: number;
}

/** In longer histories, finding the stalest read takes more time than it is worth. */
export const MAX_STALEST_READ_OPERATIONS = 200_000;

type Key = string | number;

interface Value {
  writes: number;
  /** The invocation of the last write. */
  readonly writtenAt: number;
  /** When the value had certainly taken effect: its write had completed, or it had been read. */
  certainAt: number;
}

/**
 * With `lost`, considers only writes that no operation observed. With `inFault`, returns the oldest of the
 * reads that share the most faults with the missed write.
 */
export function oldestRead<State>(
  history: History,
  model: Model<State>,
  operations: readonly Operation[],
  { lost = false, inFault = false }: { readonly lost?: boolean; readonly inFault?: boolean } = {},
): StaleRead | undefined {
  let oldest: StaleRead | undefined;
  for (const { newer, read } of missedWrites(model, operations, lost)) {
    const age = history.time(read.invokedAt) - history.time(newer.completedAt);
    const faults = countSharedFaults(history, newer, read);
    if (oldest !== undefined && ((inFault ? faults - oldest.faults : 0) || age - oldest.age) <= 0) continue;
    const shrunk = { operations: [newer, read], culprit: read, start: 'any', shape: 'stale-read' } as const;
    oldest = { shrunk, age, faults };
  }
  return oldest;
}

/** Each read of a value that had certainly been replaced, with the first write that it missed. */
export function missedWrites<State>(
  model: Model<State>,
  operations: readonly Operation[],
  lost = false,
): readonly { readonly newer: Operation; readonly read: Operation }[] {
  if (model.move === undefined) return [];
  const values = new Map<Key, Value>([
    [model.key(model.init()), { writes: 1, writtenAt: -1, certainAt: -1 }],
  ]);
  const seen = new Set<Key>();
  const keys = operations.map((operation) => stateKeys(model, operation));
  operations.forEach(({ invokedAt, completedAt, result }, i) => {
    const { needs, leaves } = keys[i] ?? {};
    if (leaves !== undefined) {
      const { writes, certainAt } = values.get(leaves) ?? { writes: 0, certainAt: Infinity };
      values.set(leaves, {
        writes: writes + 1,
        writtenAt: invokedAt,
        certainAt: Math.min(certainAt, completedAt),
      });
    }
    if (needs !== undefined && result !== undefined) seen.add(needs);
  });
  const observedBy = (i: number): Value | undefined => {
    const needs = keys[i]?.needs;
    return needs === undefined ? undefined : values.get(needs);
  };
  operations.forEach(({ completedAt }, i) => {
    const value = observedBy(i);
    if (value !== undefined) value.certainAt = Math.min(value.certainAt, completedAt);
  });
  // Sorted by invocation. `firstDone[i]` is the write that completes first among those from `i` on.
  const writes = operations
    .filter(({ result }, i) => {
      const leaves = keys[i]?.leaves;
      return result !== undefined && leaves !== undefined && !(lost && seen.has(leaves));
    })
    .sort((a, b) => a.invokedAt - b.invokedAt);
  const firstDone = [...writes];
  for (let i = writes.length - 2; i >= 0; i--) {
    const [own, later] = [writes[i], firstDone[i + 1]];
    if (own !== undefined && later !== undefined && later.completedAt < own.completedAt) firstDone[i] = later;
  }
  return operations.flatMap((read, i) => {
    const value = observedBy(i);
    if (read.result === undefined || value?.writes !== 1 || value.certainAt < value.writtenAt) return [];
    const newer = firstDone[firstIndex(writes.length, (at) => writes[at]!.invokedAt > value.certainAt)];
    return newer === undefined || newer.completedAt >= read.invokedAt ? [] : { newer, read };
  });
}
