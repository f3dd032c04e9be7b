// Passes the rows of any table, or the lines of any log, to the function of `--map`.

import { FormatError } from '../../history/history-file-error.ts';
import { wholeText } from '../readers/text-of-bytes.ts';
import type { FormatName } from '../registry.ts';
import type { ImportedHistory } from '../rules/imported-history.ts';
import { dataRows, firstSeparator } from '../table/read-table.ts';
import { layoutOf } from '../table/table-layout.ts';
import { firstRows, type Row } from '../table/table-rows.ts';
import type { Mapping } from './map-records.ts';
import { applyTableRules, type MappedRecord } from './mapped-cells.ts';

interface Table {
  readonly separator: string;
  /** Line 0 if the table has none. Its columns are then numbered from 0. */
  readonly header: Row;
}

const sampledRows = 50;
const maxTitleRows = 3;

/** `detected` is the format without `--map`, which is JSON or EDN for any unknown text. */
export function formatToMap(beginning: string, detected: FormatName): FormatName {
  if (detected !== 'jsonl' && detected !== 'json' && detected !== 'edn') return detected;
  const hasObjects = /^[\s[(,]*(?:;.*\n[\s[(,]*)*(?:\{|#[\w./-]+\s*[{[]|\]|$)/.test(beginning);
  if (hasObjects) return detected;
  return findTable(beginning) === undefined ? 'text' : 'csv';
}

/** Throws a FormatError or a HistoryFileError. */
export function readMappedLines(bytes: Buffer, history: ImportedHistory): void {
  const mapping = mappingOf(history);
  const records = linesOf(wholeText(bytes)).flatMap((text, at) => {
    if (text.trim() === '') return [];
    const line = at + 1;
    return mapping.apply(new Map([['line', text]]), { line, column: 1 }).map((fields) => ({ line, fields }));
  });
  addAll(records, false, history);
}

/** Throws a FormatError or a HistoryFileError. */
export function readMappedTable(bytes: Buffer, history: ImportedHistory): void {
  const mapping = mappingOf(history);
  const text = wholeText(bytes);
  const table = findTable(text) ?? tableFrom(sampleOf(text, firstSeparator(text)), firstSeparator(text));
  const { header, separator } = table;
  // Without a header, it may as well be a log with a comma in every line.
  const lines = header.line === 0 ? linesOf(text) : undefined;
  if (lines !== undefined) history.notes.push('the table has no header, so its columns are numbered from 0');
  history.ignored.add(
    'record',
    'above the header',
    sampleOf(text, separator).filter(({ line }) => line < header.line).length,
  );
  const names = header.cells.map((name, at) =>
    header.cells.includes(name, at + 1) ? `${name} (column ${at + 1})` : name,
  );
  const records = dataRows(text, table, history).flatMap(({ line, cells }) => {
    const row = new Map(names.map((name, at) => [name, cells[at] ?? '']));
    return mapping.apply(row, { line, column: 1 }, lines?.[line - 1]).map((fields) => ({ line, fields }));
  });
  addAll(records, separator === ';', history);
}

function mappingOf({ mapping }: ImportedHistory): Mapping {
  if (mapping === undefined) throw new FormatError('--format text needs --map FILE to convert the lines');
  return mapping;
}

function linesOf(text: string): string[] {
  return text.split(/\r\n?|\n/);
}

function addAll(records: readonly MappedRecord[], mayHaveCommas: boolean, history: ImportedHistory): void {
  applyTableRules(records, mayHaveCommas, history.notes, history.reading);
  for (const { line, fields } of records) history.addRecord(fields, { line, column: 1 });
}

function findTable(text: string): Table | undefined {
  const known = layoutOf(text);
  if (known !== undefined) return known;
  for (const separator of new Set([firstSeparator(text), ',', ';', '\t', '|'])) {
    const rows = sampleOf(text, separator);
    const start = rows.findIndex(({ cells }) => cells.length > 1 && cells[0] !== 'sep=');
    if (start === -1 || start > maxTitleRows) continue;
    const table = tableFrom(rows.slice(start), separator);
    const width = table.header.cells.length;
    const isTable =
      table.header.line === 0
        ? rows.every(({ cells }) => cells.length === width)
        : (rows[start + 1]?.cells.length ?? width) >= width;
    if (isTable) return table;
  }
  return undefined;
}

function tableFrom([first = { line: 1, cells: [] }, ...others]: readonly Row[], separator: string): Table {
  const numbers = first.cells.map((_, at) => String(at));
  const isHeader = first.cells.join() === numbers.join() || !isData(first, others);
  return { separator, header: isHeader ? first : { line: 0, cells: numbers } };
}

/** A column's name is not a number, a time or an assignment, and does not occur in the column. */
function isData({ cells }: Row, others: readonly Row[]): boolean {
  const different = others.filter((row) => row.cells.join() !== cells.join());
  const recurs = (cell: string, at: number): boolean =>
    cell !== '' && different.some((row) => row.cells[at] === cell);
  return (
    cells.some((cell) => /^[-+[]?\d+(?:$|\W|[mun]?s$)|\d:\d|=/.test(cell)) || cells.filter(recurs).length > 1
  );
}

function sampleOf(text: string, separator: string): Row[] {
  return firstRows(text, separator, sampledRows);
}
