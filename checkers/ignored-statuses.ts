// Explains a violation that rests on a call which returned as usual although the store had answered with an HTTP error. Pure.

import type { CheckResult } from './checker.ts';
import type { Counterexample } from './counterexample.ts';
import type { History } from './history/history.ts';
import { httpStatusOf } from './history/http-status.ts';
import { isRead } from './history/reads.ts';
import { referencedIds } from './operation-reference.ts';
import { rewordViolations } from './reword-violations.ts';

/** Says so before each such violation's sentence, wherever the result has that sentence. */
export function withIgnoredStatusFirst(result: CheckResult, history: History): CheckResult {
  return rewordViolations(result, (each) => explain(each, history));
}

function explain(counterexample: Counterexample, history: History): Counterexample {
  const { operations, observed, because, sentence } = counterexample;
  const ids = [...operations.map(({ id }) => id), ...[...observed, ...because].flatMap(referencedIds)];
  const id = ids.find((each) => hasIgnoredStatus(history, each));
  const status = id === undefined ? undefined : httpStatusOf(history, id);
  if (id === undefined || status === undefined) return counterexample;
  const node = history.node(id);
  const call = `${history.f(id)}${node === undefined ? '' : ` on ${node}`}`;
  const clause = `the adapter may have ignored an error: its ${call} returned normally after HTTP ${status}`;
  return { ...counterexample, sentence: `${clause}; ${sentence}`, ignoredStatus: { operation: id, status } };
}

function hasIgnoredStatus(history: History, id: number): boolean {
  const status = httpStatusOf(history, id) ?? 0;
  if (status < 300) return false;
  const [call, completion] = [history.op(id), history.op(history.partner(id))];
  const isWrite = call.value !== undefined && !isRead(call);
  // Deleting a key that is absent does no harm.
  const isDelete = call.f === 'delete' && completion.value === undefined && status !== 404;
  if ((isWrite || isDelete) && completion.type === 'ok') return true;
  // Stores answer with a status such as 404 or 409 if a key is absent, or if the value of a `cas` differs.
  return status >= 500 && (completion.type === 'ok' || completion.error?.code === 'cas-mismatch');
}
