// Handles columns whose names are not recognized. They become fields of the events, unless they only describe the run.

import { FormatError } from '../../history/history-file-error.ts';
import { isOpField } from '../../history/operation.ts';
import { bare } from '../../json-errors.ts';
import { isVersionName, readCalls, roleOf } from '../fields/field-roles.ts';
import type { ImportedHistory } from '../rules/imported-history.ts';
import { isZeroValue } from './query-results.ts';
import { isOutcomeColumn, isResultColumn, resultNameOf } from './table-columns.ts';
import type { TableLayout } from './table-layout.ts';
import type { Row } from './table-rows.ts';

/** Names of columns that never hold the key or the value of an operation. */
const metadataNames =
  /(?:^|[^a-z])(?:index|latency|duration|elapsed|took|time|date|region|zone|message|comment|notes?|attempts?|retries|version|level|thread|client|worker|session|pid|run|test|seed|seq|sequence|term|phase)(?:$|[^a-z])/i;

/** Whether a verdict never depends on the column, whatever its cells hold. */
export function isMetadata(name: string): boolean {
  const hasMeaning = isResultColumn(name) || isOutcomeColumn(name) || roleOf(name) !== undefined;
  const mayMarkTimeouts = /comment|note/i.test(name);
  return metadataNames.test(name) && !hasMeaning && !mayMarkTimeouts && !isVersionName(name);
}

/** Whether the column becomes a field of its events, which known-fields.ts then applies, rejects or counts. */
export function isExtraField(name: string): boolean {
  return !isMetadata(name) && roleOf(name) !== 'data' && (!isOpField(name) || name === 'found');
}

/** Counts the cells of the columns that become no fields. `filledCells`: their number, by the index of the column. */
export function countDropped(
  { columns: { others } }: TableLayout,
  filledCells: (at: number) => number,
  history: ImportedHistory,
): void {
  history.hasOtherColumns ||= others.length > 0;
  const result = resultNameOf(others.map(({ name }) => name));
  for (const { at, name } of others)
    if (!isExtraField(name) && name !== result) history.ignored.add('field', name, filledCells(at));
}

/** Like {@link countDropped}, but first rejects a column that may have a role under an unknown name. Throws a FormatError. */
export function checkExtras(layout: TableLayout, rows: readonly Row[], history: ImportedHistory): void {
  const { columns, header } = layout;
  const filledCells = (at: number): number =>
    rows.reduce((sum, { cells }) => sum + Number((cells[at] ?? '') !== ''), 0);
  const used = columns.others.filter(({ at }) => filledCells(at) > 0);
  const cellsOf = (at: number): string[] => rows.map(({ cells }) => cells[at] ?? '');
  const isFlag = (at: number): boolean => cellsOf(at).every((cell) => /^(?:true|false|)$/i.test(cell));
  const outcome = columns.roles.has('type')
    ? undefined
    : used.find(({ at, name }) => isOutcomeColumn(name) && !(roleOf(name) === 'failure' && isFlag(at)));
  if (outcome !== undefined && new Set(cellsOf(outcome.at)).size > 1) {
    throw new FormatError(
      `found the column ${bare(outcome.name)}, which may mark failed calls; put the outcome in a type column (ok; fail if it definitely had no effect; info if unknown), or remove this column`,
      { line: header.line },
    );
  }
  const result = resultNameOf(used.map(({ name }) => name));
  const suspects = used.filter(
    ({ at, name }) =>
      !metadataNames.test(name) &&
      !isVersionName(name) &&
      name !== result &&
      !['success', 'result', 'failure', 'completion', 'presence'].includes(roleOf(name) ?? '') &&
      !isFlag(at),
  );
  const missing = {
    value: columns.roles.has('value') ? [] : suspects.filter(({ name }) => !/id$/i.test(name)),
    key: columns.roles.has('key')
      ? []
      : suspects.filter(({ at, name }) => roleOf(name) !== 'status' && hasRepeatedValues(cellsOf(at))),
    output: result === undefined ? suspects.filter(({ at }) => holdsResults(layout, rows, at)) : [],
  };
  const roles = Object.entries(missing).filter(([, candidates]) => candidates.length > 0);
  const [[role, candidates] = []] = roles;
  if (role !== undefined && candidates !== undefined) {
    // With several candidates, or with structs in the cells, renaming one would only lead to the next refusal.
    const all = new Set(roles.flatMap(([, each]) => each));
    const canRename = all.size === 1 && !cellsOf(candidates[0]!.at).some((cell) => cell.startsWith('{'));
    const names = candidates.map(({ name }) => name).join(' or ');
    const advice = canRename ? `rename it to ${role}, or remove it` : 'convert the records with --map FILE';
    throw new FormatError(`found no ${role} column, but ${bare(names)} may be it; ${advice}`, {
      line: header.line,
    });
  }
  countDropped(layout, filledCells, history);
}

/** Whether only reads fill this column, with some written value, while their own value is empty. */
function holdsResults({ columns: { roles } }: TableLayout, rows: readonly Row[], at: number): boolean {
  const valueOf = ({ cells }: Row): string => cells[roles.get('value') ?? -1] ?? '';
  const isRead = ({ cells }: Row): boolean =>
    readCalls.has((cells[roles.get('f') ?? -1] ?? '').toLowerCase());
  const filled = rows.filter(({ cells }) => !isZeroValue(cells[at] ?? ''));
  if (!filled.every((row) => isRead(row) && isZeroValue(valueOf(row)))) return false;
  const written = new Set(rows.map(valueOf));
  return filled.some(({ cells }) => written.has(cells[at] ?? ''));
}

/** Whether the column has several values that occur twice or more on average. Keys do, unlike row numbers and measurements. */
function hasRepeatedValues(values: readonly string[]): boolean {
  const distinct = new Set(values).size;
  return distinct > 1 && distinct * 2 <= values.length;
}
