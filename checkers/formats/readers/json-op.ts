// Reads an op from a JSON object, as written by Faultline or another tool.

import { requireHeapSpaceForJson } from '../../budget/heap-limit.ts';
import { isKeptByDouble } from '../../exact-number.ts';
import { FormatError, type Place } from '../../history/history-file-error.ts';
import { isOpField } from '../../history/operation.ts';
import { isJsonObject, type Json, maxNesting } from '../../json.ts';
import { bare, findJsonError } from '../../json-errors.ts';
import { roleOf } from '../fields/field-roles.ts';
import { isWholeCall } from '../records/record-form.ts';
import type { ImportedHistory } from '../rules/imported-history.ts';
import { type Fields, marks } from '../rules/imported-operation.ts';
import { namedMicroOps } from '../rules/micro-operations.ts';
import { isTimeName } from '../table/table-columns.ts';

/** A field with an integer that a double would round, such as a time in nanoseconds since 1970. */
const largeNumber = /"(\w{1,50})"(\s*:\s*)(\d{16,25})(?=\s*[,}])/g;

type Members = { readonly [name: string]: Json };

/** A string, or else a number. */
const literal = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?/g;

/**
 * Quotes the numbers that a double would round, if no checker compares them, if the function of `--map` gets them first, or if they
 * are in a whole call, which is read like a table's row. Returns undefined if the text has any other problem.
 */
export function toLosslessJson(text: string, { mapping }: ImportedHistory): string | undefined {
  if (findJsonError(text, maxNesting + 2, isOpField) === undefined) return text;
  const isLossless = (json: string): boolean => findJsonError(json, maxNesting + 2, isOpField) === undefined;
  const fewQuoted = mapping === undefined ? quoteLargeFields(text) : text;
  if (fewQuoted !== text && isLossless(fewQuoted)) return fewQuoted;
  const allQuoted = quoteLargeIntegers(text);
  if (!isLossless(allQuoted)) return undefined;
  const record = JSON.parse(allQuoted) as Json;
  const isRow = isJsonObject(record) && isWholeCall(new Map(Object.entries(record)));
  return mapping !== undefined || isRow ? allQuoted : undefined;
}

function quoteLargeFields(text: string): string {
  return text.replaceAll(
    largeNumber,
    (field: string, name: string, colon: string, digits: string, at: number) => {
      const isUnused = (): boolean =>
        !isKeptByDouble(digits) && !isOpField(name) && roleOf(name) === undefined && depthAt(text, at) === 1;
      return isTimeName(name) || isUnused() ? `"${name}"${colon}"${digits}"` : field;
    },
  );
}

function depthAt(text: string, at: number): number {
  const structure = text.slice(0, at).replaceAll(literal, '');
  return structure.split('{').length - structure.split('}').length;
}

function quoteLargeIntegers(text: string): string {
  return text.replaceAll(literal, (token) =>
    /^-?\d+$/.test(token) && !isKeptByDouble(token) ? `"${token}"` : token,
  );
}

/** `text` must be valid JSON. */
export function addJson(text: string, place: Place, history: ImportedHistory): void {
  requireHeapSpaceForJson(text);
  const op = JSON.parse(text) as Json;
  if (typeof op !== 'object' || op === null || Array.isArray(op))
    throw new FormatError(`found ${bare(text)}; expected an op object`, place);
  const members = op as Members;
  const fields = { get: (name: string) => members[name], keys: () => Object.keys(members) };
  history.add(history.style === 'own' ? fields : withNamedMicroOps(members), place);
}

function withNamedMicroOps(members: Members): Fields {
  const fields = new Map(Object.entries(members));
  const value = fields.get('value');
  if (fields.get(marks.strings) === true) fields.delete(marks.strings);
  else if ((fields.get('f') ?? 'txn') === 'txn' && value !== undefined)
    fields.set('value', namedMicroOps(value));
  return fields;
}
