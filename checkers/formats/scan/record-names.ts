// The columns of JSON records. A field such as `error` may first appear in any record.

import { Buffer } from 'node:buffer';
import { closingQuote } from '../lines/form-reader.ts';
import { resultColumnOf } from '../table/table-calls.ts';
import { columnsOf } from '../table/table-columns.ts';
import type { TableLayout } from '../table/table-layout.ts';
import { positionsOf } from './scan-calls.ts';
import { UnusualRows } from './scanned-rows.ts';

/** Each has a bit in a small integer. */
export const maxFields = 30;
const maxNameBytes = 64;

type FieldKind = 'f' | 'value' | 'time' | 'role' | 'other';

/** Throws UnusualRows if the fast path cannot read records with these fields. */
export function layoutWith(names: readonly string[]): TableLayout {
  const layout = { separator: ',', header: { line: 1, cells: names }, columns: columnsOf(names) };
  const arePlain = names.length <= maxFields && names.every((name) => /^\w{1,50}$/.test(name));
  if (!arePlain || positionsOf(layout).f === -1 || resultColumnOf(layout) !== undefined)
    throw new UnusualRows();
  return layout;
}

export class RecordNames {
  layout: TableLayout;
  /** By column. */
  kinds: readonly FieldKind[] = [];
  #quoted: readonly Buffer[] = [];

  constructor(layout: TableLayout) {
    this.layout = layout;
    this.#index();
  }

  get count(): number {
    return this.#quoted.length;
  }

  /** In bytes, with its quotes. */
  lengthOf(column: number): number {
    return this.#quoted[column]!.length;
  }

  /** The column of the quoted name at `start`, which is added if it is new. `likely` is compared first. */
  columnAt(bytes: Buffer, start: number, likely: number): number {
    const quoted = this.#quoted;
    for (let tried = 0, column = likely; tried < quoted.length; tried++, column++) {
      if (column >= quoted.length) column = 0;
      const name = quoted[column]!;
      let at = 0;
      while (at < name.length && bytes[start + at] === name[at]) at++;
      if (at === name.length) return column;
    }
    const written = bytes.toString(
      'utf8',
      start,
      Math.min(closingQuote(bytes, start) + 1, start + maxNameBytes),
    );
    this.#add(/^"(\w+)"$/.exec(written)?.[1] ?? '');
    return this.count - 1;
  }

  #add(name: string): void {
    const { header, columns } = this.layout;
    const layout = layoutWith([...header.cells, name]);
    const { roles, start, end } = layout.columns;
    const keepsRoles = columns.roles.entries().every(([role, at]) => roles.get(role) === at);
    if (!keepsRoles || start?.at !== columns.start?.at || end?.at !== columns.end?.at)
      throw new UnusualRows();
    this.layout = layout;
    this.#index();
  }

  #index(): void {
    const { header, columns } = this.layout;
    const { f, value, start, end } = positionsOf(this.layout);
    this.#quoted = header.cells.map((name) => Buffer.from(`"${name}"`));
    this.kinds = header.cells.map((_, at) => {
      if (at === f) return 'f';
      if (at === value) return 'value';
      if (at === start.at || at === end.at) return 'time';
      return columns.others.some((other) => other.at === at) ? 'other' : 'role';
    });
  }
}
