// A file does not say what its store held at the start. If a violation may be due to that, another start is a plausible reading.

import type { CheckResult } from '../checker.ts';
import type { Counterexample } from '../counterexample.ts';
import type { History } from '../history/history.ts';
import { isRead } from '../history/reads.ts';
import { canonicalJson, type Json } from '../json.ts';
import { nameOf, questionId, subjectOf } from './questions.ts';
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
  reading.assumes(questionId('initialValue', canonicalJson(value)));
}

/** Raises the question of one value for all keys first, and then that of any value for each key. */
export function askAboutStart(
  reading: Reading,
  history: History,
  { counterexamples = [] }: CheckResult,
  canBeUnknown: boolean,
): void {
  const suspects = counterexamples.filter(
    (found) => found.validIf?.of === 'initial' || isFirstOnKey(history, found),
  );
  if (suspects.length === 0 || reading.settled.initialValue === false) return;
  const [value] = suspects.flatMap(({ validIf, operations, culprit }) => {
    if (validIf?.of === 'initial') return [validIf.value];
    const { call, result } = operations.find(({ id }) => id === culprit) ?? {};
    return canBeUnknown && call?.f === 'read' && result?.value !== undefined ? [result.value] : [];
  });
  const isUsable =
    value !== undefined && value !== null && (!canBeUnknown || canonicalJson(value).length <= maxLength);
  if (assumedStart(reading) === undefined && isUsable) askAboutValue(reading, value);
  else if (canBeUnknown) reading.assumes(questionId('initialValue', 'unknown'));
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
