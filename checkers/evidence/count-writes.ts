// Counts the acknowledged writes in a history of built-in objects, and those that no later read could have shown.

import { FAIL, INVOKE, NEMESIS, typeCode } from '../history/columns.ts';
import { meaningOf } from '../history/error-meanings.ts';
import type { History } from '../history/history.ts';
import { isJsonObject, type Json, sameValue } from '../json.ts';
import { registerKey } from '../objects/register/register-model.ts';
import type { WriteCounts } from './evidence.ts';
import type { ObjectCalls } from './object-calls.ts';

export interface CountOptions {
  /** The state of every object before the history; by default empty. */
  readonly initial?: { readonly value: Json } | 'unknown' | undefined;
  /** The check relies on a read after the last write. */
  readonly needsFinalRead?: boolean | undefined;
}

/** What the reads of one key could show, as the positions at which the last of them began. */
interface KeyReads {
  whole: number;
  parts: Map<unknown, number> | undefined;
  failed: number;
  /** The last failed read that the history marks as final. */
  failedFinal: number;
}

export function countWrites(history: History, calls: ObjectCalls, options: CountOptions = {}): WriteCounts {
  const { type, process, partner, f, key, value } = history.raw.columns;
  const [writes, answering] = [numbersOf(history, calls.writes), numbersOf(history, calls.answering)];
  const idle =
    calls.idleArgument === undefined ? undefined : history.raw.dictionary.intern(calls.idleArgument);
  const readsByKey = lastReads(history, calls);
  const lastUnchecked = new Map<KeyReads, number>();
  let [acknowledged, unchecked, hasDelete] = [0, 0, false];
  for (let id = 0; id < type.length; id++) {
    if (type[id] !== INVOKE || process[id] === NEMESIS || !writes.includes(f[id]!)) continue;
    const end = partner[id]!;
    if (type[end] !== typeCode.ok) continue;
    hasDelete ||= value[id] === idle && calls.idleArgument === null;
    if (value[id] === idle) continue;
    acknowledged++;
    const reads = readsByKey.get(key[id]!);
    if ((reads?.whole ?? -1) > end || (answering.includes(f[id]!) && hasAnswer(history, id))) continue;
    const parts = calls.partsOf?.(history.f(id), history.value(id));
    if (parts?.some((part) => (reads?.parts?.get(part) ?? -1) > end) === true) continue;
    unchecked++;
    if (reads !== undefined) lastUnchecked.set(reads, id);
  }
  if (calls.isLock === true) return { acknowledged, unchecked: unchecked < acknowledged ? 0 : unchecked };
  return {
    acknowledged,
    unchecked,
    hasDelete,
    showsWrite: () => showsData(history, calls, options),
    hasFailedFinalRead: [...lastUnchecked].some(
      ([{ failed, failedFinal }, id]) => (options.needsFinalRead === true ? failed : failedFinal) > id,
    ),
  };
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
function lastReads(history: History, calls: ObjectCalls): ReadonlyMap<number, KeyReads> {
  const { columns, found, untold, ext } = history.raw;
  const { type, process, partner, f, key } = columns;
  const [reads, answering] = [numbersOf(history, calls.reads), numbersOf(history, calls.answering)];
  const isRefusal = (end: number): boolean =>
    found.has(end) ||
    untold.has(end) ||
    (calls.isLock === true && meaningOf(history.error(end)) !== 'unanswered');
  const byKey = new Map<number, KeyReads>();
  for (let id = 0; id < type.length; id++) {
    if (type[id] !== INVOKE || process[id] === NEMESIS) continue;
    const end = partner[id]!;
    const isOk = type[end] === typeCode.ok;
    if (!reads.includes(f[id]!) && !(isOk && answering.includes(f[id]!) && hasAnswer(history, id))) continue;
    let its = byKey.get(key[id]!);
    if (its === undefined)
      byKey.set(key[id]!, (its = { whole: -1, parts: undefined, failed: -1, failedFinal: -1 }));
    if (!isOk && !(type[end] === FAIL && isRefusal(end))) {
      its.failed = id;
      if ((ext.get(id)?.['final?'] ?? ext.get(end)?.['final?']) === true) its.failedFinal = id;
    } else if (calls.takesElements === true) {
      const result = history.value(end) ?? null;
      const isDrain = history.f(id) === 'drain';
      if (result === null || isDrain) its.whole = id;
      const taken = isDrain && Array.isArray(result) ? (result as readonly Json[]) : [result];
      for (const each of taken) (its.parts ??= new Map()).set(registerKey(each), Infinity);
    } else {
      const parts = calls.partsOf?.(history.f(id), history.value(id));
      if (parts === undefined) its.whole = id;
      else for (const part of parts) (its.parts ??= new Map()).set(part, id);
    }
  }
  return byKey;
}

/** Whether a read returned data that was not there at the start, or the history only reads data that was loaded beforehand. */
export function showsData(history: History, calls: ObjectCalls, { initial }: CountOptions = {}): boolean {
  const start = typeof initial === 'object' && !isEmpty(initial.value) ? initial.value : undefined;
  const isReadOnly = start !== undefined && !hasAttemptedWrite(history, calls);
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
    } else if (isReadOnly || (!isEmpty(data) && !sameValue(data, start))) return true;
  }
  return false;
}

export function hasAttemptedWrite(history: History, calls: ObjectCalls): boolean {
  const { f, process } = history.raw.columns;
  const writes = numbersOf(history, calls.writes);
  return f.some((number, index) => writes.includes(number) && process[index] !== NEMESIS);
}

function isEmpty(value: Json | undefined): boolean {
  if (Array.isArray(value)) return value.every(isEmpty);
  if (isJsonObject(value)) return Object.values(value).every(isEmpty);
  return value === undefined || value === null || value === '' || value === false;
}
