// Reads an op from a JSON object, as written by Faultline or another tool.

import { requireHeapSpaceForJson } from '../../budget/heap-limit.ts';
import { FormatError, type Place } from '../../history/history-file-error.ts';
import { isOpField } from '../../history/operation.ts';
import { type Json, maxNesting } from '../../json.ts';
import { bare, findJsonError } from '../../json-errors.ts';
import type { ImportedHistory } from '../rules/imported-history.ts';
import { type Fields, marks } from '../rules/imported-operation.ts';
import { namedMicroOps } from '../rules/micro-operations.ts';
import { isTimeName } from '../table/table-columns.ts';

/** A field with an integer that a double would round, such as a time in nanoseconds since 1970. */
const largeNumber = /"(\w{1,50})"(\s*:\s*)(\d{16,25})(?=\s*[,}])/g;

type Members = { readonly [name: string]: Json };

/** Quotes the times that are too large for a double. Returns undefined if the text has any other problem. */
export function toLosslessJson(text: string): string | undefined {
  if (findJsonError(text, maxNesting + 2, isOpField) === undefined) return text;
  const withQuotedTimes = text.replaceAll(
    largeNumber,
    (field: string, name: string, colon: string, digits: string) =>
      isTimeName(name) ? `"${name}"${colon}"${digits}"` : field,
  );
  return withQuotedTimes === text || findJsonError(withQuotedTimes, maxNesting + 2, isOpField) !== undefined
    ? undefined
    : withQuotedTimes;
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
