// A call that returned as usual although the store had answered with an HTTP error may have failed, so it proves no violation.

import type { CheckResult } from './checker.ts';
import { notShown } from './checklist.ts';
import type { Counterexample } from './counterexample.ts';
import type { History } from './history/history.ts';
import { httpStatusOf } from './history/http-status.ts';
import { isRead } from './history/reads.ts';
import { referencedIds } from './operation-reference.ts';

/** A violation counts only if the history has one even when the outcomes of such calls are unknown. */
export async function checkDespiteIgnoredStatuses(
  history: History,
  check: (history: History) => Promise<CheckResult>,
): Promise<CheckResult> {
  const result = await check(history);
  const [first, ...others] = result.validity === 'invalid' ? (result.counterexamples ?? []) : [];
  if (first === undefined) return result;
  const suspects = [...history.raw.ext.keys()]
    .filter((index) => history.type(index) !== 'invoke' && !history.isNemesis(index))
    .map((completion) => history.partner(completion))
    .filter((id) => hasIgnoredStatus(history, id));
  if (suspects[0] === undefined) return result;
  const completions = suspects.map((id) => history.partner(id));
  const without = await check(history.withOutcomes(completions, 'info'));
  if (without.validity === 'invalid') return without;
  const inProof = [first, ...others].flatMap(idsOf).find((id) => suspects.includes(id));
  if (without.validity === 'unknown' && inProof === undefined) return result;
  const summary = `${suspicionText(history, inProof ?? suspects[0])}; ${advice} ${first.sentence}`;
  const item = notShown({ kind: 'check', name: 'ignored errors' }, summary, 'stall');
  return { validity: 'unknown', summary, checklist: [item] };
}

const advice = 'make it throw for that status; if the call did succeed, there is a violation:';

function idsOf({ operations, observed, because }: Counterexample): readonly number[] {
  return [...operations.map(({ id }) => id), ...[...observed, ...because].flatMap(referencedIds)];
}

function suspicionText(history: History, id: number): string {
  const node = history.node(id);
  const call = `${history.f(id)}${node === undefined ? '' : ` on ${node}`}`;
  return `the adapter may have ignored an error: its ${call} returned normally after HTTP ${httpStatusOf(history, id)}`;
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
