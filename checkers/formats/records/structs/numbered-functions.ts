// Go writes an enumeration as a number, so a recorder's functions may be 0, 1 and 2. In a store with keys, their fields tell them apart.

import { FormatError } from '../../../history/history-file-error.ts';
import { canonicalJson, type Json } from '../../../json.ts';
import { bare } from '../../../json-errors.ts';
import type { Fields } from '../../rules/imported-operation.ts';
import { resultNameOf } from '../../table/table-columns.ts';
import { mapAdvice } from '../map-records.ts';
import { expectedNameOf } from './cas-fields.ts';
import {
  changed,
  isUnset,
  nameOfRole,
  namesOf,
  otherNames,
  type RecordStep,
  type Records,
  readerOf,
} from './record-fields.ts';

type Code = number | boolean;

/** The numbers in Porcupine's own key-value model, and in the MIT labs. Only they tell an append from a put. */
const porcupineFunctions = ['get', 'put', 'append'];

export const numberedFunctions: RecordStep = (records, context, [line = 1]) => {
  const name = nameOfRole(namesOf(records), 'f');
  if (name === undefined || records.some((record) => typeof record.get(name) === 'string')) return records;
  const zero = records.some((record) => typeof record.get(name) === 'boolean') ? false : 0;
  const codeOf = (record: Fields): Json => record.get(name) ?? zero;
  if (!records.every((record) => typeof codeOf(record) === typeof zero)) return records;
  const functions = functionsOf(
    Map.groupBy(records, (record) => codeOf(record) as Code),
    records,
  );
  if (functions === undefined)
    throw new FormatError(
      `${bare(name)} does not name the functions, and the other fields do not show that they are gets and puts; record their names, use --model FILE, ${mapAdvice}`,
      { line },
    );
  const meanings = Array.from(functions, ([code, f]) => `${code} is ${f}`).toSorted();
  context.guessedFunctions = `${bare(name)} ${meanings.join(', ')}`;
  context.notes.push(`going by the other fields, ${context.guessedFunctions}`);
  return records.map((record) =>
    changed(record, { [name]: undefined, f: functions.get(codeOf(record) as Code) }),
  );
};

/** Undefined if the calls may be anything else. */
function functionsOf(byCode: ReadonlyMap<Code, Records>, records: Records): Map<Code, string> | undefined {
  if (nameOfRole(namesOf(records), 'key') === undefined) return undefined;
  const others = otherNames(records);
  const argument = nameOfRole(namesOf(records), 'value') ?? '';
  const [result = '', expected = ''] = [resultNameOf(others), expectedNameOf(others)];
  const shapeOf = (calls: Records): string => {
    const has = (name: string): boolean => calls.some((call) => !isUnset(call.get(name)));
    if (has(expected)) return 'cas';
    if (has(argument)) return 'put';
    return has(result) ? 'get' : 'delete';
  };
  const functions = new Map(Array.from(byCode, ([code, calls]) => [code, shapeOf(calls)]));
  // A second argument, as in a cas, is set in the calls of only one function.
  const isArgument = (name: string): boolean =>
    /val|arg/i.test(name) &&
    [...byCode.values()].filter((calls) => calls.some((call) => !isUnset(call.get(name)))).length === 1;
  if (others.some((name) => name !== result && name !== expected && isArgument(name))) return undefined;
  const gets = byCode.get(functions.keys().find((code) => functions.get(code) === 'get') ?? Number.NaN);
  if (gets === undefined) return undefined;
  const written = new Set(records.map(readerOf(records, 'value')).map((each) => canonicalJson(each ?? null)));
  const results = gets.map((get) => get.get(result) ?? null).filter((each) => !isUnset(each));
  const readsPuts = results.every((each) => written.has(canonicalJson(each)));
  const mayAppend = functions.get(0) === 'get' && functions.get(2) === 'put';
  if (mayAppend && functions.keys().every((code) => Number(code) < porcupineFunctions.length)) {
    const isPorcupine = (functions.get(1) ?? 'put') === 'put' && (functions.has(1) || !readsPuts);
    if (isPorcupine) return new Map(porcupineFunctions.entries().filter(([code]) => functions.has(code)));
  }
  return readsPuts && new Set(functions.values()).size === functions.size ? functions : undefined;
}
