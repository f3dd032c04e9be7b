// Finds the header of a table and the separator of its cells. A title, comments and the line `sep=;` of a spreadsheet may
// precede the header.

import { columnsOf, type TableColumns } from './table-columns.ts';
import { firstRows, type Row } from './table-rows.ts';

export interface TableLayout {
  readonly separator: string;
  readonly header: Row;
  readonly columns: TableColumns;
}

const separators = [',', ';', '\t', '|'];
/** The maximum number of rows above the header. */
const maxRowsAbove = 20;
/** A function, a start and an end. With a wrong separator, most rows have fewer cells. */
const minColumns = 3;

/** The first row with the columns of a history; undefined if there is none. */
export function layoutOf(text: string): TableLayout | undefined {
  const named = /^\s*"?sep=([^\s"])/i.exec(text.slice(0, 20))?.[1];
  const found = [...(named === undefined ? [] : [named]), ...separators]
    .filter((separator) => text.includes(separator))
    .map((separator) => commentedHeaderOf(text, separator) ?? headerOf(text, separator))
    .filter((layout) => layout !== undefined);
  return found.sort(
    (a, b) => a.header.line - b.header.line || b.header.cells.length - a.header.cells.length,
  )[0];
}

function headerOf(text: string, separator: string): TableLayout | undefined {
  for (const row of firstRows(text, separator, maxRowsAbove + 1)) {
    const columns = row.cells.length < minColumns ? undefined : columnsOf(row.cells);
    if (columns !== undefined && isHistory(columns)) return { separator, header: row, columns };
  }
  return undefined;
}

/** Some tools put a `#` before the header. */
function commentedHeaderOf(text: string, separator: string): TableLayout | undefined {
  return text.startsWith('#') ? headerOf(text.slice(1), separator) : undefined;
}

/** Whether the columns describe a table with one operation or one event per row. */
function isHistory({ roles, start, end, time }: TableColumns): boolean {
  if (!roles.has('f')) return false;
  return (
    (start !== undefined && end !== undefined) ||
    (roles.has('process') && roles.has('type') && time !== undefined)
  );
}
