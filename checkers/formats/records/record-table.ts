// The rows of a table and the records of JSON or EDN are two views of the same calls. Steps work on records, and columns are read from rows.

import { FormatError } from '../../history/history-file-error.ts';
import { isJsonObject, type Json } from '../../json.ts';
import { bare } from '../../json-errors.ts';
import { roleOf } from '../fields/field-roles.ts';
import type { Fields } from '../rules/imported-operation.ts';
import { columnsOf, resultNameOf } from '../table/table-columns.ts';
import { isMetadata } from '../table/table-extras.ts';
import type { TableLayout } from '../table/table-layout.ts';
import type { Row } from '../table/table-rows.ts';
import { fieldValue, isPlaceholder } from '../table/table-values.ts';
import { mapAdvice } from './map-records.ts';
import { namesOf, type Records } from './structs/record-fields.ts';

export interface Table {
  readonly layout: TableLayout;
  readonly rows: readonly Row[];
}

/** `lines` has the line of each record. Throws a FormatError if the records are not whole calls. */
export function tableOf(
  records: Records,
  lines: readonly number[],
  separator = ',',
  line = lines[0] ?? 1,
): Table {
  const names = namesOf(records);
  const columns = columnsOf(names);
  if (columns.start === undefined || columns.end === undefined || !columns.roles.has('f'))
    throw new FormatError(
      `found the fields ${bare(names.join(', '))}, but no function such as read or write; record it as f, ${mapAdvice}`,
      { line },
    );
  const rows = records.map((record, row) => ({
    line: lines[row]!,
    cells: names.map((name) => textOf(record.get(name) ?? null)),
  }));
  return { layout: { separator, header: { line, cells: names }, columns }, rows };
}

/** Each cell has the type that JSON would give it. Keys and values keep their spelling, since their whole column decides their type. */
export function recordsOf({ layout: { header, columns }, rows }: Table): Records {
  const readers = new Map<string, (cells: Row['cells']) => Json>();
  for (const [at, name] of header.cells.entries()) {
    const isData =
      at === columns.roles.get('value') || roleOf(name) === 'data' || resultNameOf([name]) === name;
    const isDetail = isMetadata(name);
    const read = (text: string): Json => {
      if (at === columns.roles.get('key')) return text;
      const value = fieldValue(text);
      if (isData) return typeof value === 'boolean' && String(value) !== text ? text : value;
      return isPlaceholder(text) && !isDetail ? null : value;
    };
    const unique = readers.has(name) ? `${name} (column ${at + 1})` : name;
    if (name !== '') readers.set(unique, (cells) => (cells[at] ? read(cells[at]) : null));
  }
  const keys = (): Iterable<string> => readers.keys();
  return rows.map(({ cells }): Fields => ({ keys, get: (name) => readers.get(name)?.(cells) }));
}

function textOf(value: Json): string {
  if (value === null) return '';
  return typeof value === 'object' ? (integerDigits(value) ?? JSON.stringify(value)) : String(value);
}

/** The digits of an EDN integer that a double would round, such as nanoseconds since 1970. */
export function integerDigits(value: Json | undefined): string | undefined {
  const digits = isJsonObject(value) ? value['edn/integer'] : undefined;
  return typeof digits === 'string' ? digits : undefined;
}
