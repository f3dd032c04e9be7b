// Finds operations that the text of a counterexample mentions although they are not part of it.

import type { Counterexample } from '../../../checkers/counterexample.ts';
import type { History } from '../../../checkers/history/history.ts';
import type { Operation } from '../../../checkers/history/operation.ts';
import { operationRef, referencedIds } from '../../../checkers/operation-reference.ts';
import { plural } from '../../../checkers/plural.ts';
import { momentText } from '../../../checkers/time-text.ts';
import { operationText } from '../../text/operation-text.ts';
import { openWriters } from './open-writers.ts';

const maxListed = 12;

/** One clause for each operation, by invocation. */
export function mentionedOperations(counterexample: Counterexample, history: History): string[] {
  const ids = mentionedIds(counterexample, history);
  const lines = ids.slice(0, maxListed).map((id) => clause(history, id));
  const more = ids.length - lines.length;
  return more > 0 ? [...lines, plural(more, 'more operation')] : lines;
}

/** The operations for a diagram: `operations`, the `cited` ones, and writes in progress whose values were read. */
export function drawnOperations(
  counterexample: Counterexample,
  operations: readonly Operation[],
  history: History,
  cited: readonly number[] = mentionedIds(counterexample, history).slice(0, maxListed),
): readonly Operation[] {
  const shown = new Set([...counterexample.operations, ...operations].map(({ id }) => id));
  const writers = openWriters(counterexample, history).map(({ writer }) => writer.id);
  const others = [...new Set([...writers, ...cited])].filter((id) => !shown.has(id));
  if (others.length === 0) return operations;
  return [...others.map((id) => operationAt(history, id)), ...operations].sort(
    (a, b) => a.invokedAt - b.invokedAt,
  );
}

/** Checkers ignore failed operations. Here such an operation is shown with only the information that it failed. */
export function operationAt(history: History, id: number): Operation {
  const { process, node, f, value } = history.op(id);
  return (
    history.operation(id) ?? {
      id,
      process: Number(process),
      ...(node !== undefined && { node }),
      call: { f, ...(value !== undefined && { value }) },
      result: { untold: true },
      invokedAt: id,
      completedAt: history.partner(id),
    }
  );
}

/** Operations that the text mentions, but does not show. */
export function mentionedIds(counterexample: Counterexample, history: History): number[] {
  const shown = new Set(counterexample.operations.map(({ id }) => id));
  const { sentence, observed, because } = counterexample;
  const ids = new Set([sentence, ...observed, ...because].flatMap(referencedIds));
  const isCall = (id: number): boolean =>
    id < history.length && history.type(id) === 'invoke' && !history.isNemesis(id);
  return [...ids].filter((id) => !shown.has(id) && isCall(id)).sort((a, b) => a - b);
}

/** The mentioned operations, except those that only distinguish a stale read from a lost write. */
export function proofIds(counterexample: Counterexample, history: History): number[] {
  return mentionedIds(counterexample, history).filter((id) => counterexample.context?.includes(id) !== true);
}

function clause(history: History, id: number): string {
  const operation = operationAt(history, id);
  const { process, node, completedAt } = operation;
  const where = `process ${process}${node === undefined ? '' : ` on ${node}`}`;
  const end = Number.isFinite(completedAt) ? ` to ${momentText(history.time(completedAt))}` : '';
  return `${operationRef(id)}, ${where}: ${operationText(operation, 60)} (${momentText(history.time(id))}${end})`;
}
