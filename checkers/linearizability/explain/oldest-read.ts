// Finds a key's stalest read: the one that missed an acknowledged write by the longest time. It ranks the keys, and tells
// more about the fate of that write than a read that is only milliseconds behind.

import { countSharedFaults } from '../../faults/shared-faults.ts';
import { firstIndex } from '../../first-index.ts';
import type { History } from '../../history/history.ts';
import type { Operation } from '../../history/operation.ts';
import type { Model } from '../../model.ts';
import { pushTo } from '../../push-to.ts';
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

type Key = string | number | undefined;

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
  for (const { newer, read } of lost
    ? findMisses(model, operations, true)
    : missedWrites(model, operations)) {
    const age = history.time(read.invokedAt) - history.time(newer.completedAt);
    const faults = countSharedFaults(history, newer, read);
    if (oldest !== undefined && ((inFault ? faults - oldest.faults : 0) || age - oldest.age) <= 0) continue;
    oldest = { shrunk: proofOfMiss(newer, read), age, faults };
  }
  return oldest;
}

/** `read` observed a value that had been replaced when `newer` completed. */
export function proofOfMiss(newer: Operation, read: Operation): Shrunk {
  return { operations: [newer, read], culprit: read, start: 'any', shape: 'stale-read' };
}

interface Miss {
  readonly newer: Operation;
  readonly read: Operation;
}

type CertainAt = (read: Operation, value: Key) => number;

interface Analysis {
  readonly model: unknown;
  readonly keys: readonly { readonly needs: Key; readonly leaves: Key }[];
  readonly certainAt: CertainAt;
  misses?: readonly Miss[];
}

/** Several explanations of a key ask about the same operations. */
const analyses = new WeakMap<readonly Operation[], Analysis>();

function analysisOf<State>(model: Model<State>, operations: readonly Operation[]): Analysis {
  const known = analyses.get(operations);
  if (known?.model === model) return known;
  const keys = operations.map((operation) => stateKeys(model, operation));
  const analysis = { model, keys, certainAt: certainTimes(model.key(model.init()), operations, keys) };
  analyses.set(operations, analysis);
  return analysis;
}

/** Each read of a value that had certainly been replaced, with the first write that it missed. */
export function missedWrites<State>(model: Model<State>, operations: readonly Operation[]): readonly Miss[] {
  if (model.move === undefined) return [];
  return (analysisOf(model, operations).misses ??= findMisses(model, operations, false));
}

/** With `lost`, only of writes that no operation observed. */
export function findMisses<State>(
  model: Model<State>,
  operations: readonly Operation[],
  lost: boolean,
): readonly Miss[] {
  if (model.move === undefined) return [];
  const { keys, certainAt } = analysisOf(model, operations);
  const observations = lost ? keys.filter((_, i) => operations[i]?.result !== undefined) : [];
  const seen = new Set(observations.map(({ needs }) => needs));
  // Sorted by invocation. `firstDone[i]` is the write that completes first among those from `i` on.
  const writes = operations
    .filter(({ result }, i) => {
      const leaves = keys[i]?.leaves;
      return result !== undefined && leaves !== undefined && !seen.has(leaves);
    })
    .sort((a, b) => a.invokedAt - b.invokedAt);
  const firstDone = [...writes];
  for (let i = writes.length - 2; i >= 0; i--) {
    const [own, later] = [writes[i], firstDone[i + 1]];
    if (own !== undefined && later !== undefined && later.completedAt < own.completedAt) firstDone[i] = later;
  }
  const misses: Miss[] = [];
  operations.forEach((read, i) => {
    const since = certainAt(read, keys[i]?.needs);
    if (since === Infinity) return;
    const newer = firstDone[firstIndex(writes.length, (at) => writes[at]!.invokedAt > since)];
    if (newer !== undefined && newer.completedAt < read.invokedAt) misses.push({ newer, read });
  });
  return misses;
}

/**
 * Returns a function that tells when every write that a read may have seen had taken effect: it had completed, or it is the only
 * write of its value and had been read. Infinity if that is unknown.
 */
function certainTimes(initial: Key, operations: readonly Operation[], keys: Analysis['keys']): CertainAt {
  /** By value, in the order of invocation. `allDoneAt` includes the earlier writes. */
  const writes = new Map([[initial, [{ invokedAt: -1, allDoneAt: -1 }]]]);
  const firstSeenAt = new Map<Key, number>();
  operations.forEach(({ invokedAt, completedAt }, i) => {
    const { needs, leaves } = keys[i] ?? {};
    firstSeenAt.set(needs, Math.min(firstSeenAt.get(needs) ?? Infinity, completedAt));
    if (leaves === undefined) return;
    const allDoneAt = Math.max(writes.get(leaves)?.at(-1)?.allDoneAt ?? -1, completedAt);
    pushTo(writes, leaves, { invokedAt, allDoneAt });
  });
  return ({ completedAt, result }, value) => {
    const own = writes.get(value) ?? [];
    const last = own[firstIndex(own.length, (at) => own[at]!.invokedAt > completedAt) - 1];
    if (last === undefined || result === undefined) return Infinity;
    if (own.length > 1) return last.allDoneAt;
    const seenAt = firstSeenAt.get(value) ?? Infinity;
    return seenAt < last.invokedAt ? Infinity : Math.min(last.allDoneAt, seenAt);
  };
}
