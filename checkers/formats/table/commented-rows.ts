// A whole row that begins with # or // has been commented out, or its first cell is a key such as #general.

import { quoted } from '../../json-errors.ts';
import type { Reading } from '../../readings/reading.ts';
import { resultColumnOf } from './table-calls.ts';
import { columnsOf } from './table-columns.ts';
import type { TableLayout } from './table-layout.ts';
import { isComment, type Row } from './table-rows.ts';

const marker = /^(?:#|\/\/)/;
const number = /^\d+$/;

/**
 * A row looks commented out if its first cell, without the marker, is like those of the other rows. If that cell is a key or a value,
 * the reading decides.
 */
export function withoutCommentedRows(
  rows: Row[],
  layout: Omit<TableLayout, 'columns'>,
  reading: Reading,
): Row[] {
  const firstCellOf = ({ cells }: Row): string => cells[0] ?? '';
  const marked = rows.filter((row) => marker.test(firstCellOf(row)) && isComment(row));
  if (marked.length === 0) return rows;
  const plain = new Set(rows.map(firstCellOf).filter((cell) => !marker.test(cell)));
  const areNumbers = plain.size > 0 && plain.values().every((cell) => number.test(cell));
  const kind = kindOfFirstColumn(layout);
  const commented = marked.filter((row) => {
    const rest = firstCellOf(row).replace(marker, '');
    return kind === 'syntax' || rest.startsWith(' ') || plain.has(rest) || (areNumbers && number.test(rest));
  });
  const [first] = commented;
  if (first === undefined) return rows;
  const example = `line ${first.line} begins with ${quoted(firstCellOf(first))}`;
  if (kind === 'data' && reading.assumes('markedRowsAreData', example)) return rows;
  const dropped = new Set(commented);
  return rows.filter((row) => !dropped.has(row));
}

/** `syntax` is a process, a function, an outcome or a time, none of which begins with a marker. */
function kindOfFirstColumn(layout: Omit<TableLayout, 'columns'>): 'syntax' | 'data' | 'other' {
  const columns = columnsOf(layout.header.cells.map((name) => name.replace(/^# */, '')));
  const { roles, start, end, time } = columns;
  if ([roles.get('process'), roles.get('f'), roles.get('type'), start?.at, end?.at, time?.at].includes(0))
    return 'syntax';
  const result = resultColumnOf({ ...layout, columns });
  return [roles.get('key'), roles.get('value'), result?.at].includes(0) ? 'data' : 'other';
}
