// Extends a counterexample into a self-contained history, by adding the writes that its operations observed and the
// operations that its text mentions. Without them, a checker would report a value that was never written.

import type { Counterexample } from '../../checkers/counterexample.ts';
import type { History } from '../../checkers/history/history.ts';
import { canonicalJson, type Json } from '../../checkers/json.ts';
import { pushTo } from '../../checkers/push-to.ts';
import {
  type MicroOperation,
  microOperations,
  TransactionError,
} from '../../checkers/transactions/micro-operation.ts';
import { mentionedIds } from '../model/violation/mentioned-operations.ts';

/** A longer context would not help a reader, and is left out. */
const maxContextOperations = 1_000;

/** The ids of the operations to add to `shown`. */
export function contextOf(
  counterexample: Counterexample,
  shown: readonly number[],
  history: History,
): readonly number[] {
  const named =
    counterexample.evidence?.kind === 'cycle'
      ? Object.keys(counterexample.evidence.names ?? {}).map(Number)
      : [];
  const context = new Set([
    ...shown,
    ...named,
    ...(counterexample.context ?? []),
    ...mentionedIds(counterexample, history),
  ]);
  const writers = writersIn(history);
  // The set grows during the loop: the value that a cas expected also has a writer.
  for (const id of context) {
    for (const value of seenBy(history, id)) {
      for (const writer of writers.get(value) ?? []) context.add(writer);
    }
    if (context.size > shown.length + maxContextOperations) return [];
  }
  return [...context].filter((id) => !shown.includes(id));
}

/** By key and value, as text: the invocations that wrote it, whatever their outcome. */
function writersIn(history: History): ReadonlyMap<string, readonly number[]> {
  const writers = new Map<string, number[]>();
  for (let id = 0; id < history.length; id++) {
    if (history.type(id) !== 'invoke' || history.isNemesis(id)) continue;
    for (const value of writtenBy(history, id)) pushTo(writers, value, id);
  }
  return writers;
}

function writtenBy(history: History, id: number): string[] {
  const value = history.value(id);
  const key = history.key(id) ?? null;
  if (value === undefined) return [];
  if (history.f(id) === 'txn')
    return stepsOf(value, id).flatMap((one) => (one.name === 'r' ? [] : [textOf(one.key, one.value)]));
  return [textOf(key, history.f(id) === 'cas' && Array.isArray(value) ? (value[1] as Json) : value)];
}

function seenBy(history: History, id: number): string[] {
  const end = history.partner(id);
  const key = history.key(id) ?? null;
  const result = end === -1 || history.type(end) !== 'ok' ? undefined : history.value(end);
  if (history.f(id) === 'txn') {
    return result === undefined
      ? []
      : stepsOf(result, end).flatMap((one) => (one.name === 'r' ? valuesIn(one.key, one.value) : []));
  }
  const call = history.value(id);
  const expected = history.f(id) === 'cas' && Array.isArray(call) ? [textOf(key, call[0] as Json)] : [];
  const found = end === -1 ? undefined : history.found(end)?.value;
  return [
    ...expected,
    ...[result, found].flatMap((value) => (value === undefined ? [] : valuesIn(key, value))),
  ];
}

/** The value itself, and the elements of a list. */
function valuesIn(key: Json, value: Json): string[] {
  return [value, ...(Array.isArray(value) ? (value as readonly Json[]) : [])].map((each) =>
    textOf(key, each),
  );
}

function textOf(key: Json, value: Json): string {
  return canonicalJson([key, value]);
}

/** Empty if the value is not a transaction: other workloads may also have calls named `txn`. */
function stepsOf(value: Json, id: number): MicroOperation[] {
  try {
    return microOperations(value, id);
  } catch (error) {
    if (error instanceof TransactionError) return [];
    throw error;
  }
}
