// Counts the acknowledged writes in a history of built-in objects, and those that no later read could have shown.

import { FAIL, INVOKE, NEMESIS, typeCode } from '../history/columns.ts';
import { meaningOf, saysNothingOfData } from '../history/error-meanings.ts';
import type { History } from '../history/history.ts';
import { hasOperation } from '../history/operation-kinds.ts';
import { isJsonObject, type Json, sameValue } from '../json.ts';
import { registerKey } from '../objects/register/register-model.ts';
import type { WriteCounts } from './evidence.ts';
import type { ObjectCalls } from './object-calls.ts';

export interface CountOptions {
  /** The state of every object before the history; by default empty. */
  readonly initial?: { readonly value: Json } | 'unknown' | undefined;
}

/** What the reads of one key could show, as the positions at which the last of them began. */
interface KeyReads {
  whole: number;
  parts?: Map<unknown, number>;
}

export function countWrites(history: History, calls: ObjectCalls, options: CountOptions = {}): WriteCounts {
  const { type, process, partner, f, key, value } = history.raw.columns;
  const [writes, answering] = [numbersOf(history, calls.writes), numbersOf(history, calls.answering)];
  const idle =
    calls.idleArgument === undefined ? undefined : history.raw.dictionary.intern(calls.idleArgument);
  const { answered, failed } = lastReads(history, calls);
  const isFollowed = (id: number, reads: KeyReads | undefined): boolean =>
    (reads?.whole ?? -1) > partner[id]! ||
    (calls.partsOf?.(history.f(id), history.value(id)) ?? []).some(
      (part) => (reads?.parts?.get(part) ?? -1) > partner[id]!,
    );
  let [acknowledged, unchecked, missed, hasDelete] = [0, 0, 0, false];
  const [remove] = numbersOf(history, ['delete']);
  for (let id = 0; id < type.length; id++) {
    if (type[id] !== INVOKE || process[id] === NEMESIS || type[partner[id]!] !== typeCode.ok) continue;
    hasDelete ||= f[id] === remove;
    if (!writes.includes(f[id]!)) continue;
    hasDelete ||= value[id] === idle && calls.idleArgument === null;
    if (value[id] === idle) continue;
    acknowledged++;
    if (isFollowed(id, answered.get(key[id]!))) continue;
    if (answering.includes(f[id]!) && hasAnswer(history, id)) continue;
    unchecked++;
    if (isFollowed(id, failed.get(key[id]!))) missed++;
  }
  if (calls.isLock === true) return { acknowledged, unchecked: unchecked < acknowledged ? 0 : unchecked };
  const showsWrite = (): boolean => showsData(history, calls, options);
  return { acknowledged, unchecked, missed, needsFinalRead: calls.needsFinalRead, hasDelete, showsWrite };
}

function numbersOf(history: History, functions: readonly string[] = []): readonly number[] {
  return functions.map((name) => history.raw.dictionary.intern(name));
}

/** Whether a successful call returned more than its argument. */
function hasAnswer(history: History, id: number): boolean {
  const result = history.value(history.partner(id)) ?? null;
  return result !== null && !sameValue(result, history.value(id));
}

/** By the dictionary number of the key. */
function lastReads(
  history: History,
  calls: ObjectCalls,
): Record<'answered' | 'failed', Map<number, KeyReads>> {
  const { columns, found, untold } = history.raw;
  const { type, process, partner, f, key } = columns;
  const [reads, answering] = [numbersOf(history, calls.reads), numbersOf(history, calls.answering)];
  const isRefusal = (end: number): boolean =>
    found.has(end) ||
    untold.has(end) ||
    (calls.isLock === true && !saysNothingOfData(meaningOf(history.error(end))));
  const [answered, failed] = [new Map<number, KeyReads>(), new Map<number, KeyReads>()];
  for (let id = 0; id < type.length; id++) {
    if (type[id] !== INVOKE || process[id] === NEMESIS) continue;
    const end = partner[id]!;
    const isOk = type[end] === typeCode.ok;
    if (!reads.includes(f[id]!) && !(isOk && answering.includes(f[id]!) && hasAnswer(history, id))) continue;
    const byKey = isOk || (type[end] === FAIL && isRefusal(end)) ? answered : failed;
    // A cas often fails in a healthy store.
    if (byKey === failed && history.f(id) === 'cas') continue;
    let its = byKey.get(key[id]!);
    if (its === undefined) byKey.set(key[id]!, (its = { whole: -1 }));
    if (calls.takesElements === true && byKey === answered) {
      const result = history.value(end) ?? null;
      const isDrain = history.f(id) === 'drain';
      if (result === null || isDrain) its.whole = id;
      const taken = isDrain && Array.isArray(result) ? (result as readonly Json[]) : [result];
      for (const each of taken) (its.parts ??= new Map()).set(registerKey(each), Infinity);
    } else {
      const parts = calls.takesElements ? undefined : calls.partsOf?.(history.f(id), history.value(id));
      if (parts === undefined) its.whole = id;
      else for (const part of parts) (its.parts ??= new Map()).set(part, id);
    }
  }
  return { answered, failed };
}

/** Whether a read returned data that was not there at the start, or the history only reads data that was loaded beforehand. */
export function showsData(history: History, calls: ObjectCalls, { initial }: CountOptions = {}): boolean {
  const start = typeof initial === 'object' ? initial.value : undefined;
  const hasWrites = hasAttemptedWrite(history, calls);
  // A register returns an empty value, such as [], only if it has stored it.
  const isData = (value: Json = null): boolean =>
    hasWrites && calls.idleArgument === null ? value !== null : !isEmpty(value);
  const firstResults = new Map<string | undefined, Json | undefined>();
  for (let end = 0; end < history.length; end++) {
    const f = history.f(end);
    if (history.type(end) !== 'ok' || history.isNemesis(end) || !calls.reads.includes(f)) continue;
    const [argument, result = null] = [history.value(history.partner(end)), history.value(end)];
    // A cas of a register saw the value that it expected.
    const data =
      f === 'cas' ? Object(argument)[0] : calls.dataOf === undefined ? result : calls.dataOf(result);
    if (initial === 'unknown') {
      if (!firstResults.has(history.key(end))) firstResults.set(history.key(end), data);
      else if (!sameValue(data, firstResults.get(history.key(end)))) return true;
    } else if ((!hasWrites && isData(start)) || (isData(data) && !sameValue(data, start))) return true;
  }
  return false;
}

export function hasAttemptedWrite(history: History, calls: ObjectCalls): boolean {
  return hasOperation(history, ({ f }) => calls.writes.includes(f));
}

function isEmpty(value: Json | undefined): boolean {
  if (Array.isArray(value)) return value.every(isEmpty);
  if (isJsonObject(value)) return Object.values(value).every(isEmpty);
  return value === undefined || value === null || value === '';
}
