// Spaces around a cell usually align the table. If only keys and values have them, they may be part of those.

import { quoted } from '../../json-errors.ts';
import type { Reading } from '../../readings/reading.ts';
import { resultColumnOf } from './table-calls.ts';
import type { TableLayout } from './table-layout.ts';
import type { Row } from './table-rows.ts';
import { isPlainText } from './table-values.ts';

/** The rows, with the spaces around their keys and values if the reading says that those are meant. */
export function withMeantSpaces(rows: Row[], layout: TableLayout, reading: Reading): Row[] {
  const { header, columns } = layout;
  if (header.padded !== undefined) return rows;
  const dataColumns = [columns.roles.get('key'), columns.roles.get('value'), resultColumnOf(layout)?.at];
  const spacedCell = ({ cells, padded }: Row, at: number | undefined): string | undefined =>
    at !== undefined && padded?.[at] !== undefined && isPlainText(cells[at] ?? '') ? padded[at] : undefined;
  const spacedCellsOf = (row: Row): string[] => dataColumns.flatMap((at) => spacedCell(row, at) ?? []);
  const first = rows.find(
    (row) => row.padded?.every((_, at) => dataColumns.includes(at)) === true && spacedCellsOf(row).length > 0,
  );
  if (first === undefined) return rows;
  const example = `line ${first.line} has the cell ${quoted(spacedCellsOf(first)[0] ?? '')}`;
  if (!reading.assumes('spacesAreText', example)) return rows;
  return rows.map((row) => ({
    line: row.line,
    cells: row.cells.map((cell, at) => (dataColumns.includes(at) ? (spacedCell(row, at) ?? cell) : cell)),
  }));
}
