// Finds the writes whose values the reads of a counterexample returned. The proof often does not need them, but they explain where the
// values came from.

import type { Counterexample } from '../../../checkers/counterexample.ts';
import { maxOf } from '../../../checkers/extremes.ts';
import type { History } from '../../../checkers/history/history.ts';
import type { Operation } from '../../../checkers/history/operation.ts';
import { invocationsOn } from '../../../checkers/history/operation-kinds.ts';
import { canonicalJson, type Json, sameValue } from '../../../checkers/json.ts';

export interface OpenWriter {
  readonly writer: Operation;
  /** A read that returned the value before the write had completed. */
  readonly read: Operation;
}

/** For each read, the latest write of its value that was still in progress. */
export function openWriters(counterexample: Counterexample, history: History): OpenWriter[] {
  const writerOf = new Map<Operation, Operation>();
  for (const [index, readers] of writersOf(counterexample, history)) {
    const writer = history.operation(index);
    if (writer?.result?.mismatch === true) continue;
    for (const read of readers)
      if (read.call.f === 'read' && writer !== undefined && writer.completedAt > read.invokedAt)
        writerOf.set(read, writer);
  }
  return [...writerOf].map(([read, writer]) => ({ read, writer }));
}

/**
 * Maps each invocation that wrote a value to the counterexample's operations that returned it, in history
 * order.
 */
export function writersOf(
  { operations, key }: Counterexample,
  history: History,
): ReadonlyMap<number, readonly Operation[]> {
  const readers = operations.flatMap((operation) => {
    const value = operation.result?.value;
    return value === undefined ? [] : [{ operation, text: canonicalJson(value) }];
  });
  const last = Math.min(
    history.length,
    Math.max(0, maxOf(readers.map(({ operation }) => operation.completedAt))),
  );
  const writers = new Map<number, readonly Operation[]>();
  for (const index of invocationsOn(history, key)) {
    if (index >= last) break;
    const written = writtenBy(history.f(index), history.value(index));
    if (written === undefined) continue;
    const text = canonicalJson(written);
    const own = readers.filter((reader) => reader.text === text && index < reader.operation.completedAt);
    if (own.length > 0)
      writers.set(
        index,
        own.map(({ operation }) => operation),
      );
  }
  return writers;
}

/** The value to which the call changes a register. */
function writtenBy(f: string, value: Json | undefined): Json | undefined {
  if (f === 'cas' && Array.isArray(value)) {
    const [from, to] = value as readonly Json[];
    return sameValue(from, to) ? undefined : to;
  }
  return f === 'read' ? undefined : value;
}
