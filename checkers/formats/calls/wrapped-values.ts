// A recorder may wrap a value in an object, together with a version or a condition. Taken for the value itself, a wrapped result would
// look like a value that no client wrote, and a wrapped condition would not be checked. Such files are rejected.

import { type History, HistoryError } from '../../history/history.ts';
import {
  completionsWhere,
  invocationsWhere,
  isComposite,
  type ValueForm,
} from '../../history/operation-kinds.ts';
import { IgnoredCounts } from '../../ignored.ts';
import { canonicalJson, isJsonObject, type Json } from '../../json.ts';
import { bare } from '../../json-errors.ts';
import { isEnvelope } from '../../objects/kv/reading/read-reply.ts';
import { membersOf } from '../../objects/map/map-members.ts';
import { isVersionName, roleOf } from '../fields/field-roles.ts';
import { mapAdvice } from '../records/map-records.ts';
import { textOf } from '../rules/versioned-values.ts';
import { plainName } from '../table/table-columns.ts';
import type { CallReader } from './known-calls.ts';

/** Events by their values, each value once. */
type Events = readonly (readonly [index: number, value: Json])[];

const plainWrites = ['write', 'put', 'create'];
const reads = ['read', 'get', 'list', 'watch', 'poll'];

/** `hasEnvelopes`: whether results have the form `{value, version}`. A get that returns anything else unwritten is in an unknown form too. */
export function wrappedValues({ hasEnvelopes }: { readonly hasEnvelopes: boolean }): CallReader {
  const isBare = (value: Json): boolean =>
    hasEnvelopes && isJsonObject(value) ? !isEnvelope(value) : namesOf(value).length > 0;
  return (recorded, { skipResults }) => {
    if (skipResults === true) return recorded;
    const { history } = recorded;
    const ignored = new IgnoredCounts(recorded.ignored);
    rejectWrappedArguments(history, ignored);
    const loaded = { ...recorded, ignored: ignored.list() };
    rejectWrappedResults(history, eventsOf(history, 'ok', ['read', 'get'], isBare), hasEnvelopes);
    if (!hasEnvelopes) return loaded;
    const results = eventsOf(history, 'ok', reads, (result) => innerValues(result).length > 0);
    const inner = results.flatMap(([index, result]) =>
      innerValues(result).map((value) => [index, value] as const),
    );
    rejectWrappedResults(history, inner, false);
    return loaded;
  };
}

/** The arrays and objects in the `value` members of a result, its entries and its events. */
function innerValues(result: Json | undefined, found: Json[] = []): Json[] {
  if (typeof result !== 'object' || result === null) return found;
  const { value } = result as { readonly value?: Json };
  if (typeof value === 'object' && value !== null) found.push(value);
  else if (value === undefined) for (const member of Object.values(result)) innerValues(member, found);
  return found;
}

/** `isStrict`: whether to reject a result in an unknown form even if no written value is in it. */
function rejectWrappedResults(history: History, results: Events, isStrict: boolean): void {
  if (results.length === 0) return;
  const values = eventsOf(history, 'invoke', [...plainWrites, 'update', 'batch', 'cas']).flatMap(
    ([index, value]) => (plainWrites.includes(history.f(index)) ? [value] : childrenOf(value)),
  );
  const written = new Set(values.map(canonicalJson));
  const names = new Set(values.flatMap(namesOf));
  for (const [index, result] of results) {
    const unknown = namesOf(result).find((name) => !names.has(name));
    if (unknown === undefined || !(isStrict || contains(result, written))) continue;
    const why = isJsonObject(result) ? `no written value has ${bare(unknown)}` : `no call wrote ${unknown}`;
    throw new HistoryError(
      index,
      `the ${history.f(index)} returned ${textOf(result)}, but ${why}, so this may not be the stored value; record the value itself, ${mapAdvice}`,
    );
  }
}

function rejectWrappedArguments(history: History, ignored: IgnoredCounts): void {
  const isSuspect = (value: Json): boolean =>
    namesOf(value).some((name) => roleOf(name) === 'data' || plainName(name).startsWith('if_'));
  const suspects = eventsOf(history, 'invoke', plainWrites, isSuspect);
  if (suspects.length === 0) return;
  const results = eventsOf(history, 'ok', reads).map(([, result]) => result);
  const wholes = new Set(suspects.map(([, value]) => canonicalJson(value)));
  // The store keeps such objects as they are.
  if (results.some((result) => contains(result, wholes))) return;
  const seen = new Set(results.flatMap(partsOf).map(canonicalJson));
  for (const [index, argument] of suspects) {
    const members = membersOf(argument) ?? [];
    const [condition] = members.find(([name]) => roleOf(name) === 'modifier' || isVersionName(name)) ?? [];
    const [data] =
      members.find(([name, each]) => roleOf(name) === 'data' && seen.has(canonicalJson(each))) ?? [];
    // A document may have a version of its own.
    if (data === undefined && members.every(([name]) => roleOf(name) !== 'modifier')) {
      if (condition !== undefined) ignored.add('member', condition);
      continue;
    }
    const problem =
      condition === undefined
        ? `but a read returned only its ${bare(data ?? '')}; record the value itself`
        : `whose ${bare(condition)} would be stored and not checked; record a conditional write as an update with {value, ifVersion}`;
    throw new HistoryError(
      index,
      `the ${history.f(index)} has the value ${textOf(argument)}, ${problem}, ${mapAdvice}`,
    );
  }
}

function eventsOf(
  history: History,
  type: 'invoke' | 'ok',
  functions: readonly string[],
  matches?: (value: Json) => boolean,
): Events {
  const isWanted = (f: string, form: ValueForm): boolean =>
    // `matches` looks only for wrappers.
    functions.includes(f) && (matches === undefined || isComposite(form) || form === 'boolean');
  const indexes =
    type === 'invoke'
      ? invocationsWhere(history, ({ f, argument }) => isWanted(f, argument))
      : completionsWhere(history, ({ f, outcome, result }) => outcome === 'ok' && isWanted(f, result));
  const { columns } = history.raw;
  const events = new Map<number, readonly [number, Json]>();
  for (const index of indexes) {
    const number = columns.value[index] as number;
    if (events.has(number)) continue;
    const value = history.value(index);
    if (value !== undefined && matches?.(value) !== false) events.set(number, [index, value]);
  }
  return [...events.values()];
}

/** The names of an object's members, or a description of an array or a boolean. */
function namesOf(value: Json): readonly string[] {
  if (typeof value === 'boolean') return ['a boolean'];
  return Array.isArray(value) ? ['an array'] : (membersOf(value) ?? []).map(([name]) => name);
}

function childrenOf(value: Json): readonly Json[] {
  return Array.isArray(value) ? value : (membersOf(value) ?? []).map(([, member]) => member);
}

/** The value, and everything in it. */
function partsOf(value: Json): readonly Json[] {
  return [value, ...childrenOf(value).flatMap(partsOf)];
}

function contains(value: Json, texts: ReadonlySet<string>): boolean {
  return partsOf(value).some((part) => texts.has(canonicalJson(part)));
}
