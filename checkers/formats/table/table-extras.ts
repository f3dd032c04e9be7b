// Handles columns whose names are not recognized. They are ignored with a note, unless a verdict could depend on them.

import { FormatError } from '../../history/history-file-error.ts';
import { isOpField } from '../../history/operation.ts';
import { bare } from '../../json-errors.ts';
import { roleOf } from '../fields/field-roles.ts';
import { isOutcomeColumn, isResultColumn } from './table-columns.ts';
import type { TableLayout } from './table-layout.ts';
import type { Row } from './table-rows.ts';

/** Names of columns that never hold the key or the value of an operation. */
const metadataNames =
  /(?:^|[^a-z])(?:index|latency|duration|elapsed|took|time|date|region|zone|message|comment|notes?|attempts?|retries|version|level|thread|client|worker|session|pid|run|test|seed)(?:$|[^a-z])/i;

/** Whether a verdict never depends on the column, whatever its cells hold. */
export function isMetadata(name: string): boolean {
  return metadataNames.test(name) && !isResultColumn(name) && !isOutcomeColumn(name) && !isExtraField(name);
}

/** Whether the column may change what an operation means. It then becomes a field of its events, see known-fields.ts. */
export function isExtraField(name: string): boolean {
  const role = roleOf(name);
  return role !== undefined && role !== 'data' && !isOutcomeColumn(name) && !isOpField(name);
}

/** A note, or undefined if every column is used. Throws a FormatError. */
export function noteOfExtras({ columns, header }: TableLayout, rows: readonly Row[]): string | undefined {
  const used = columns.others.filter(({ at }) => rows.some(({ cells }) => (cells[at] ?? '') !== ''));
  const resultColumn = used.find(({ name }) => isResultColumn(name) || roleOf(name) === 'result');
  if (resultColumn !== undefined) {
    throw new FormatError(
      `found the column ${bare(resultColumn.name)}; put the results of reads in the value column, and remove this column`,
      { line: header.line },
    );
  }
  const outcome = columns.roles.has('type') ? undefined : used.find((column) => isOutcomeColumn(column.name));
  if (outcome !== undefined && new Set(rows.map(({ cells }) => cells[outcome.at])).size > 1) {
    throw new FormatError(
      `found the column ${bare(outcome.name)}, which may mark failed calls; put the outcome in a type column (ok; fail if it definitely had no effect; info if unknown), or remove this column`,
      { line: header.line },
    );
  }
  const suspects = used.filter(({ name }) => !metadataNames.test(name) && roleOf(name) !== 'success');
  const value = columns.roles.has('value') ? undefined : suspects.find(({ name }) => !/id$/i.test(name));
  const key = columns.roles.has('key')
    ? undefined
    : suspects.find(({ at }) => hasRepeatedValues(rows.map(({ cells }) => cells[at] ?? '')));
  for (const [role, column] of [['value', value] as const, ['key', key] as const]) {
    if (column === undefined) continue;
    throw new FormatError(
      `found no ${role} column, but ${bare(column.name)} may be it; rename it to ${role}, or remove it`,
      { line: header.line },
    );
  }
  const names = used.filter(({ name }) => !isExtraField(name)).map(({ name }) => bare(name));
  if (names.length === 0) return undefined;
  return `${names.length === 1 ? 'a column is' : 'columns are'} ignored: ${names.join(', ')}`;
}

/** Whether the column has several values that occur twice or more on average. Keys do, unlike row numbers and measurements. */
function hasRepeatedValues(values: readonly string[]): boolean {
  const distinct = new Set(values).size;
  return distinct > 1 && distinct * 2 <= values.length;
}
