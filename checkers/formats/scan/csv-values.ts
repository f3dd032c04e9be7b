// A table's cells have no types, so the whole column decides whether a value is a number or a string.

import { ABSENT, NO_PAIR } from '../../history/columns.ts';
import { importValue } from '../rules/imported-value.ts';
import type { CallColumns } from '../table/call-columns.ts';
import { noteOfPlaceholders, queryFunctions } from '../table/table-calls.ts';
import { isPlaceholder, listedStrings, ValueReader } from '../table/table-values.ts';
import { memo, type ScannedRows, UnusualRows } from './scanned-rows.ts';

/** Replaces the cells by their values. Returns a note if any were placeholders. */
export function typeValues(
  { value, f, client, line }: CallColumns,
  rows: ScannedRows,
  hasDecimalTimes: boolean,
): string | undefined {
  const { dictionary } = rows;
  // The type of an appended value depends on the reads, and the values of faults have none.
  if (f.includes(dictionary.intern('append')) || client.includes(dictionary.intern('nemesis')))
    throw new UnusualRows();
  const queries = new Set([...queryFunctions].map((name) => dictionary.intern(name)));
  const isText = (cell: number): boolean => cell >= 0 && dictionary.member(cell, 0) === NO_PAIR;
  const isAbsent = memo((cell) => isPlaceholder(rows.textOf(cell)));
  const placeholders = { count: 0, line: 0, text: '' };
  const given = new Map<number, number>();
  for (let call = 0; call < value.length; call++) {
    const cell = value[call]!;
    if (!isText(cell)) continue;
    if (isAbsent(cell)) {
      // Whether a placeholder is an argument depends on the other calls.
      if (!queries.has(f[call]!)) throw new UnusualRows();
      if (placeholders.count++ === 0)
        Object.assign(placeholders, { line: line[call], text: rows.textOf(cell) });
      value[call] = ABSENT;
    } else if (!given.has(cell)) given.set(cell, line[call]!);
  }
  const mayHaveCommas = rows.layout.separator === ';';
  const texts = [...given].map(([cell, at]) => ({ line: at, value: rows.textOf(cell) }));
  // Integers alone raise no doubt, and there may be millions.
  const integers = texts.length === 0 ? [] : [...new Set(value)].filter((cell) => cell < ABSENT);
  const cells = [...texts, ...integers.map((cell) => ({ line: 0, value: rows.textOf(cell) }))];
  // A placeholder may be a string that a cas wrote.
  if (placeholders.count > 0 && cells.flatMap(listedStrings).some(isPlaceholder)) throw new UnusualRows();
  const reader = new ValueReader(cells, mayHaveCommas, mayHaveCommas && !hasDecimalTimes ? undefined : false);
  // Whether two spellings of a number are one value depends on the calls that have them.
  if (reader.findMerged(cells) !== undefined) throw new UnusualRows();
  const areStrings = typeof reader.read({ line: 0, value: '1' }) === 'string';
  const valueOf = memo((cell) =>
    dictionary.intern(importValue(reader.read({ line: 0, value: rows.textOf(cell) }))),
  );
  for (let call = 0; call < value.length; call++) {
    if (isText(value[call]!) || (areStrings && value[call] !== ABSENT)) value[call] = valueOf(value[call]!);
  }
  return placeholders.count === 0 ? undefined : noteOfPlaceholders(placeholders);
}
