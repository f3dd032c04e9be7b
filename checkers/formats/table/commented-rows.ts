// A whole row that begins with # or // has been commented out, or its first cell is a key such as #general.

import { columnsOf } from './table-columns.ts';
import type { Row } from './table-rows.ts';

const marker = /^(?:#|\/\/)/;
const number = /^\d+$/;

/** A row is commented out if its first cell, without the marker, is like those of the other rows. */
export function withoutCommentedRows(rows: Row[], header: Row): Row[] {
  const firstCellOf = ({ cells }: Row): string => cells[0] ?? '';
  if (!rows.some((row) => marker.test(firstCellOf(row)))) return rows;
  const plain = new Set(rows.map(firstCellOf).filter((cell) => !marker.test(cell)));
  const areNumbers = plain.size > 0 && plain.values().every((cell) => number.test(cell));
  const isText = !startsWithSyntax(header);
  return rows.filter((row) => {
    const rest = firstCellOf(row).replace(marker, '');
    if (rest === firstCellOf(row)) return true;
    return isText && !rest.startsWith(' ') && !plain.has(rest) && !(areNumbers && number.test(rest));
  });
}

/** Whether the first column is a process, a function, an outcome or a time, none of which begins with a marker. */
function startsWithSyntax({ cells }: Row): boolean {
  const { roles, start, end, time } = columnsOf(cells.map((name) => name.replace(/^# */, '')));
  return [roles.get('process'), roles.get('f'), roles.get('type'), start?.at, end?.at, time?.at].includes(0);
}
