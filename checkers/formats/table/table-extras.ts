// Handles columns whose names are not recognized. They become fields of the events, unless they only describe the run.

import { FormatError } from '../../history/history-file-error.ts';
import { isOpField } from '../../history/operation.ts';
import type { IgnoredCounts } from '../../ignored.ts';
import { bare } from '../../json-errors.ts';
import { isVersionName, roleOf } from '../fields/field-roles.ts';
import { isOutcomeColumn, isResultColumn } from './table-columns.ts';
import type { TableLayout } from './table-layout.ts';
import type { Row } from './table-rows.ts';

/** Names of columns that never hold the key or the value of an operation. */
const metadataNames =
  /(?:^|[^a-z])(?:index|latency|duration|elapsed|took|time|date|region|zone|message|comment|notes?|attempts?|retries|version|level|thread|client|worker|session|pid|run|test|seed)(?:$|[^a-z])/i;

/** Whether a verdict never depends on the column, whatever its cells hold. */
export function isMetadata(name: string): boolean {
  const hasMeaning = isResultColumn(name) || isOutcomeColumn(name) || roleOf(name) !== undefined;
  return metadataNames.test(name) && !hasMeaning && !isVersionName(name);
}

/** Whether the column becomes a field of its events, which known-fields.ts then applies, rejects or counts. */
export function isExtraField(name: string): boolean {
  return !isMetadata(name) && roleOf(name) !== 'data' && (!isOpField(name) || name === 'found');
}

/** Counts the cells of the columns that become no fields. `filledCells`: their number, by the index of the column. */
export function countDropped(
  { columns }: TableLayout,
  filledCells: (at: number) => number,
  ignored: IgnoredCounts,
): void {
  for (const { at, name } of columns.others)
    if (!isExtraField(name)) ignored.add('field', name, filledCells(at));
}

/** Like {@link countDropped}, but first rejects a column that may have a role under an unknown name. Throws a FormatError. */
export function checkExtras(layout: TableLayout, rows: readonly Row[], ignored: IgnoredCounts): void {
  const { columns, header } = layout;
  const filledCells = (at: number): number =>
    rows.reduce((sum, { cells }) => sum + Number((cells[at] ?? '') !== ''), 0);
  const used = columns.others.filter(({ at }) => filledCells(at) > 0);
  const outcome = columns.roles.has('type') ? undefined : used.find((column) => isOutcomeColumn(column.name));
  if (outcome !== undefined && new Set(rows.map(({ cells }) => cells[outcome.at])).size > 1) {
    throw new FormatError(
      `found the column ${bare(outcome.name)}, which may mark failed calls; put the outcome in a type column (ok; fail if it definitely had no effect; info if unknown), or remove this column`,
      { line: header.line },
    );
  }
  const suspects = used.filter(
    ({ name }) =>
      !metadataNames.test(name) &&
      !isVersionName(name) &&
      !['success', 'result'].includes(roleOf(name) ?? ''),
  );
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
  countDropped(layout, filledCells, ignored);
}

/** Whether the column has several values that occur twice or more on average. Keys do, unlike row numbers and measurements. */
function hasRepeatedValues(values: readonly string[]): boolean {
  const distinct = new Set(values).size;
  return distinct > 1 && distinct * 2 <= values.length;
}
