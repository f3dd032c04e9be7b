// Reads histories from tables, such as database, spreadsheet or log exports. With one operation per row, the
// rows may be in any order, because the times give the order. With one event per row, they are read like lines of JSON.

import type { Buffer } from 'node:buffer';
import { requireHeapSpace } from '../../budget/heap-limit.ts';
import { ABSENT, typeCode } from '../../history/columns.ts';
import { FormatError } from '../../history/history-file-error.ts';
import { keyText } from '../../history/key-text.ts';
import type { Json } from '../../json.ts';
import { bare } from '../../json-errors.ts';
import { wholeText } from '../readers/text-of-bytes.ts';
import { mapAdvice } from '../records/map-records.ts';
import { recordsOf, type Table, tableOf } from '../records/record-table.ts';
import { plainRecords } from '../records/structs/plain-records.ts';
import { namesOf } from '../records/structs/record-fields.ts';
import type { ImportedHistory } from '../rules/imported-history.ts';
import { marks } from '../rules/imported-operation.ts';
import { importValue } from '../rules/imported-value.ts';
import { CsvRows } from '../scan/csv-rows.ts';
import { addScannedCalls } from '../scan/scan-calls.ts';
import { addCalls, indeterminateCallsNote, makeTimesRelative } from './add-calls.ts';
import { type CallColumns, callColumns, cellNumber, cellValue } from './call-columns.ts';
import { withoutCommentedRows } from './commented-rows.ts';
import { sortedIfUnpaired } from './event-rows.ts';
import { withMeantSpaces } from './meant-spaces.ts';
import { callsOf, type TableCall, valuesOf, withAllFields } from './table-calls.ts';
import { type TimeColumn, type Unit } from './table-columns.ts';
import { checkExtras } from './table-extras.ts';
import { layoutOf, type TableLayout } from './table-layout.ts';
import { firstRows, type Row, rowsOf } from './table-rows.ts';
import { guessedUnitNotes, likelyUnit, TimeReader, unitOfTimes } from './table-times.ts';
import { fieldValue, isPlaceholder } from './table-values.ts';

const expectedColumns =
  'f, start_ms and end_ms (or _s, _us, _ns), and optionally process, key, value and type';

/** A typical table's header fits in this many bytes. */
const maxHeaderBytes = 2 ** 16;

/** Heap for each row (measured: 400 to 500). */
const bytesPerRow = 300;

/** Throws a FormatError or a HistoryFileError. May clear `file.bytes`. */
export function readTable(file: { bytes: Buffer }, history: ImportedHistory): void {
  const { notes, reading } = history;
  if (!history.keepsFields && addScannedCalls(file, (bytes) => openRows(bytes, history), history)) return;
  const text = wholeText(file.bytes);
  const found = layoutOf(text);
  if (found === undefined) throw missingHeaderError(text);
  const table = { layout: found, rows: withMeantSpaces(dataRows(text, found, history), found, reading) };
  const { layout, rows } = history.keepsFields || found.columns.time ? table : plainTable(table, history);
  if (!history.keepsFields) checkExtras(layout, rows, history);
  const { start, end, time } = layout.columns;
  const columns = [start, end, time].filter((column) => column !== undefined);
  const hasCommas = commasInTimes(layout, rows, columns);
  const known = callsOf(layout, rows, fieldValue);
  const calls = history.keepsFields ? withAllFields(known, layout, cellValue) : known;
  const values = valuesOf(calls, layout.separator === ';', hasCommas, notes, reading);
  if (time === undefined) addWholeCalls(calls, values, layout, hasCommas === true, history);
  else addEvents(calls, values, time, hasCommas === true, history);
}

function plainTable(table: Table, history: ImportedHistory): Table {
  const [records, lines] = [recordsOf(table), table.rows.map(({ line }) => line)];
  const plain = plainRecords(records, history, lines);
  if (plain.every((record, row) => record === records[row])) return table;
  history.hasOtherColumns = namesOf(plain).join() !== namesOf(records).join();
  return tableOf(plain, lines, table.layout.separator, table.layout.header.line);
}

export function firstSeparator(text: string): string {
  return /[,;\t|]/.exec(text)?.[0] ?? ',';
}

function openRows(bytes: Buffer, { builder }: ImportedHistory): CsvRows | undefined {
  const layout = layoutOf(bytes.toString('utf8', 0, maxHeaderBytes));
  return layout && new CsvRows(bytes, layout, builder.dictionary);
}

/** Adds operations by their times, whatever their order. Throws a FormatError, or a HistoryFileError. */
export function addWholeCalls(
  calls: readonly TableCall[],
  values: readonly (Json | undefined)[],
  { columns }: TableLayout,
  hasCommas: boolean,
  history: ImportedHistory,
): void {
  const [start, end] = [columns.start!, columns.end!];
  const unit = start.unit ?? end.unit ?? unitOfColumn(calls, start);
  const times = new TimeReader(unit, hasCommas);
  history.areSuccessesAssumed = !calls.some(({ type }) => type === 'ok');
  history.notes.push(...guessedUnitNotes([start, end], longestOf(calls, start), unit));
  addCalls(columnsOfCalls(calls, values, { start, end }, times, history), history);
}

function missingHeaderError(text: string): FormatError {
  const [first] = firstRows(text, firstSeparator(text), 1);
  const found = first === undefined ? 'nothing' : `the columns ${bare(first.cells.join(', '))}`;
  return new FormatError(`found ${found}; expected ${expectedColumns}; record those, ${mapAdvice}`, {
    line: first?.line ?? 1,
  });
}

/** The rows below the header, without a database client's footer. */
export function dataRows(
  text: string,
  { separator, header }: Omit<TableLayout, 'columns'>,
  { ignored, reading }: ImportedHistory,
): Row[] {
  const columns = header.cells.length;
  requireHeapSpace(linesIn(text) * bytesPerRow);
  const isWhole = ({ cells }: Row): boolean =>
    cells.length >= columns && cells.some((cell) => /^\d/.test(cell));
  const whole = rowsOf(text, separator, isWhole).filter((row) => row.line > header.line && !isFooter(row));
  const rows = withoutCommentedRows(whole, { separator, header }, reading);
  ignored.add('record', 'commented out', whole.length - rows.length);
  for (const { line, cells } of rows) {
    const isTooLong = cells.slice(columns).some((cell) => cell !== '');
    if (cells.length >= columns && !isTooLong) continue;
    const hint = isTooLong ? `; a cell that contains "${separator}" must be quoted` : '';
    const found = `${cells.length} ${cells.length === 1 ? 'cell' : 'cells'}`;
    throw new FormatError(`${found}; expected ${columns}, as in the header${hint}`, { line });
  }
  return rows;
}

function linesIn(text: string): number {
  let lines = 1;
  for (let at = text.indexOf('\n'); at !== -1; at = text.indexOf('\n', at + 1)) lines++;
  return lines;
}

/** `(12 rows)`, `12 rows in set (0.01 sec)`. */
function isFooter({ cells: [first = '', ...others] }: Row): boolean {
  return others.every((cell) => cell === '') && /^\(?\d+ rows?\b.{0,50}$/i.test(first);
}

/** Whether times use a decimal comma, which is possible only with semicolons between cells. Undefined if no time has decimals. */
function commasInTimes(
  { separator }: TableLayout,
  rows: readonly Row[],
  columns: readonly TimeColumn[],
): boolean | undefined {
  if (separator !== ';') return false;
  for (const { cells } of rows) {
    for (const { at } of columns) {
      const mark = /^-?\d+([.,])\d+(?:[eE][+-]?\d+)?$/.exec(cells[at] ?? '')?.[1];
      if (mark !== undefined) return mark === ',';
    }
  }
  return undefined;
}

function unitOfColumn(rows: readonly Row[], column: TimeColumn): Unit {
  const timeOf = ({ cells }: Row): number => Number(cells[column.at]);
  // A date has no distance.
  const distanceOf = (row: Row): number => Math.abs(timeOf(row) - timeOf(rows[0]!)) || 0;
  const maxDistance = rows.reduce((max, row) => Math.max(max, distanceOf(row)), 0);
  return unitOfTimes(longestOf(rows, column), maxDistance);
}

/** The longest text among the times of a column. It is the best indication of their unit. */
function longestOf(rows: readonly Row[], { at }: TimeColumn): string {
  return rows.reduce((longest, { cells }) => {
    const text = cells[at] ?? '';
    return text.length > longest.length ? text : longest;
  }, '');
}

/** Throws a FormatError. */
function columnsOfCalls(
  calls: readonly TableCall[],
  values: readonly (Json | undefined)[],
  { start, end }: Readonly<Record<'start' | 'end', TimeColumn>>,
  times: TimeReader,
  { notes, keepsFields, builder: { dictionary } }: ImportedHistory,
): CallColumns {
  const endOf = ({ cells }: Row): string => cells[end.at] ?? '';
  const columns = callColumns(calls.length);
  columns.end.fill(Number.NaN);
  let origin: bigint | undefined;
  for (const [index, call] of calls.entries()) {
    const { line, cells, type } = call;
    const from = times.read(cells[start.at] ?? '', start, line);
    const isUnset = endOf(call) === '0' && from > 0n;
    const isMissing =
      (type === 'info' && call.isDisputed !== true) ||
      isUnset ||
      isPlaceholder(endOf(call)) ||
      times.isMissing(endOf(call));
    if (type === 'invoke')
      throw new FormatError('type is invoke in a row that has an end time; expected ok, fail or info', {
        line,
      });
    if (isMissing && (type === 'ok' || type === 'fail'))
      throw new FormatError(`${end.name} is missing; it may be empty only if type is info`, { line });
    const until = isMissing ? undefined : times.read(endOf(call), end, line);
    if (until !== undefined && until < from) {
      throw new FormatError(
        `${end.name} is before ${start.name}; it must be equal or later, or empty if the outcome is unknown`,
        { line },
      );
    }
    origin ??= from;
    columns.start[index] = Number(from - origin);
    if (until !== undefined) columns.end[index] = Number(until - origin);
  }
  const firstWithoutEnd = calls.find((call) => /^-\d/.test(endOf(call)) && times.isMissing(endOf(call)));
  if (firstWithoutEnd !== undefined)
    notes.push(
      `${end.name} is ${endOf(firstWithoutEnd)} (line ${firstWithoutEnd.line}), so the outcome is treated as unknown`,
    );
  const indeterminate = calls.filter(({ type, isIndeterminate: isUnsure }) => type === 'info' && isUnsure);
  if (indeterminate[0] !== undefined)
    notes.push(indeterminateCallsNote(indeterminate.length, indeterminate[0].line));
  for (const [index, call] of calls.entries()) {
    columns.line[index] = call.line;
    columns.type[index] = typeCode[call.type ?? 'ok'];
    columns.client[index] = cellNumber(call.client, dictionary);
    columns.f[index] = dictionary.intern(call.f);
    columns.key[index] = call.key === '' ? ABSENT : dictionary.intern(keyText(cellValue(call.key)));
    columns.node[index] = call.node === '' ? ABSENT : dictionary.intern(call.node);
    columns.value[index] = dictionary.intern(importValue(values[index] ?? null));
    if (call.error !== '') columns.error.set(index, dictionary.intern({ code: call.error }));
    if (call.ext !== undefined)
      columns.ext.set(index, keepsFields ? call.ext : Object.fromEntries(extraEntries(call.ext)));
    if (call.output !== undefined) columns.output.set(index, dictionary.intern(call.output ?? undefined));
  }
  makeTimesRelative(columns);
  return columns;
}

/** Adds the ops of a table with one event per row. */
function addEvents(
  calls: readonly TableCall[],
  values: readonly (Json | undefined)[],
  column: TimeColumn,
  hasCommas: boolean,
  history: ImportedHistory,
): void {
  const likely = likelyUnit(longestOf(calls, column));
  // Like the times of events in JSON, small integers are nanoseconds. A fraction of one would be lost.
  const areNanos = likely === 'ms' && calls.every(({ cells }) => /^-?\d+$/.test(cells[column.at] ?? ''));
  const times = new TimeReader(column.unit ?? (areNanos ? 'ns' : likely), hasCommas);
  if (!areNanos) history.notes.push(...guessedUnitNotes([column], longestOf(calls, column), likely));
  const nanos = calls.map(({ cells, line }) => times.read(cells[column.at] ?? '', column, line));
  const first = nanos.reduce((min, each) => (each < min ? each : min), nanos[0] ?? 0n);
  const rows = calls.map((call, at) => ({ call, time: Number(nanos[at]! - first), value: values[at] }));
  const sorted = sortedIfUnpaired(rows);
  history.hasOnlyTimeOrder = sorted !== undefined;
  for (const { call, time, value } of sorted ?? rows) {
    const { client, type = '', f, key, node, error, line, ext = {} } = call;
    const fields = new Map<string, Json>(extraEntries(ext));
    fields.set('process', processOf(client)).set('type', type).set('time', time).set('f', f);
    if (key !== '') fields.set('key', cellValue(key));
    if (node !== '') fields.set('node', node);
    if (error !== '') fields.set('error', error);
    if (value !== undefined) fields.set('value', value);
    history.addEvent(fields, { line, column: 1 });
  }
}

/** An op has a `found` of its own, with another meaning. */
function extraEntries(ext: NonNullable<TableCall['ext']>): [string, Json][] {
  return Object.entries(ext).map(([name, each]) => [name === 'found' ? marks.otherFound : name, each]);
}

/** The number or the name of the process. */
function processOf(client: string): number | string {
  return /^(?:0|[1-9]\d{0,8})$/.test(client) ? Number(client) : client;
}
