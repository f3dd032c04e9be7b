// A file does not say what its store held at the start. If a violation may be due to that, another start is a plausible reading.

import type { CheckResult } from '../checker.ts';
import type { Counterexample } from '../counterexample.ts';
import type { History } from '../history/history.ts';
import { isRead } from '../history/reads.ts';
import { canonicalJson, type Json, sameValue } from '../json.ts';
import { nameOf, subjectOf } from './questions.ts';
import type { Reading } from './reading.ts';

/** A longer value is no use as advice. */
const maxLength = 60;

/** The start that the reading tries; undefined for empty objects. */
export function assumedStart({ assumed }: Reading): { readonly value: Json } | 'unknown' | undefined {
  const id = assumed.find((each) => nameOf(each) === 'initialValue');
  const text = id && subjectOf(id);
  return text === undefined || text === 'unknown' ? text : { value: JSON.parse(text) as Json };
}

export function askAboutValue(reading: Reading, value: Json): void {
  reading.assumes(`initialValue:${canonicalJson(value)}`);
}

/** Asks whether the store was empty if a call saw a value that none wrote. The alternatives are that value for all keys, and any start. */
export function askAboutStart(
  reading: Reading,
  history: History,
  { counterexamples = [] }: CheckResult,
  canBeUnknown: boolean,
): void {
  if (assumedStart(reading) !== undefined || reading.settled.initialValue === false) return;
  for (const found of counterexamples) {
    const { validIf, operations, culprit } = found;
    if (validIf?.of !== 'initial' && !(canBeUnknown && isFirstOnKey(history, found))) continue;
    const { call, result } = operations.find(({ id }) => id === culprit) ?? {};
    const seen = call?.f === 'cas' && result?.mismatch !== true ? Object(call.value)[0] : result?.value;
    // The result of a delete shows no value.
    const shown = call?.f === 'delete' ? undefined : seen;
    const value: Json = (validIf?.of === 'initial' ? validIf.value : shown) ?? null;
    const parts: readonly Json[] = Array.isArray(value) && !canBeUnknown ? value : [value];
    if (value !== null && parts.every((part) => isWritten(history, culprit, part))) continue;
    if (value !== null && (!canBeUnknown || canonicalJson(value).length <= maxLength))
      askAboutValue(reading, value);
    if (canBeUnknown) reading.assumes('initialValue:unknown');
    return;
  }
}

/** Whether a call wrote the value, even in vain. A zero value or an amount is so common that only an earlier call on the same key counts. */
function isWritten(history: History, culprit: number, value: Json): boolean {
  for (let id = 0; id < history.length; id++) {
    const [f, argument] = [history.f(id), history.value(id)];
    if (history.type(id) !== 'invoke' || !/^(?:write|cas|put|add|append|enqueue|push)$/.test(f)) continue;
    if (!sameValue(f === 'cas' ? Object(argument)[1] : argument, value)) continue;
    const [isEarlier, isOnKey] = [id < history.partner(culprit), history.key(id) === history.key(culprit)];
    if (value === 0 || value === '' || f === 'add' ? isEarlier && isOnKey : isEarlier || isOnKey) return true;
  }
  return false;
}

/** Whether the culprit saw a value before any other call on its key had succeeded. */
function isFirstOnKey(history: History, { culprit, operations }: Counterexample): boolean {
  const { call, result } = operations.find(({ id }) => id === culprit) ?? {};
  if (call === undefined || (isRead(call) && (result?.value ?? null) === null)) return false;
  const isOnKey = (end: number): boolean =>
    history.type(end) === 'ok' && history.key(end) === history.key(culprit);
  for (let end = 0; end < culprit; end++) {
    // An earlier call has either replaced the initial value or shown it.
    if (isOnKey(end) && !history.isNemesis(end)) return false;
  }
  return true;
}
