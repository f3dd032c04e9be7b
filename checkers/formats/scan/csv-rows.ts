// Finds the cells of a typical table.

import { Buffer } from 'node:buffer';
import { ABSENT } from '../../history/columns.ts';
import type { Dictionary } from '../../history/value-dictionary.ts';
import type { CallColumns } from '../table/call-columns.ts';
import type { TableLayout } from '../table/table-layout.ts';
import { typeValues } from './csv-values.ts';
import { ScannedRows, UnusualRows } from './scanned-rows.ts';

const tab = 9;
const newline = 10;
const carriageReturn = 13;
const space = 32;
const quote = 34;
const comma = 44;
const openBracket = 91;
const closeBracket = 93;
/** Lines that begin with these may be comments or rules. */
const specialLineStarts = Buffer.from('#/`-+=:');

export class CsvRows extends ScannedRows {
  readonly layout: TableLayout;
  readonly #separator: number;
  #at = 0;

  /** `bytes` are valid UTF-8. */
  constructor(bytes: Buffer, layout: TableLayout, dictionary: Dictionary) {
    super(bytes, layout.header.cells.length, dictionary);
    if (layout.separator >= '~') throw new UnusualRows();
    this.layout = layout;
    this.#separator = layout.separator.charCodeAt(0);
    this.#skipHeader();
  }

  maxRows(): number {
    return this.count(newline);
  }

  next(): boolean {
    while (this.#at < this.bytes.length) {
      this.line++;
      if (this.#scanRow()) return true;
    }
    return false;
  }

  /** The number of the cell, unless it is a pair. */
  value(column: number): number {
    const pair = this.#pair(this.from[column]!, this.to[column]!);
    return pair === ABSENT ? this.cell(column) : pair;
  }

  settleValues(calls: CallColumns, hasDecimalTimes: boolean): string | undefined {
    return typeValues(calls, this, hasDecimalTimes);
  }

  /** The dictionary number of a pair of short integers, such as `[1,2]`, the value of a cas; ABSENT for anything else. */
  #pair(from: number, to: number): number {
    const { bytes } = this;
    if (bytes[from] !== openBracket || bytes[to - 1] !== closeBracket) return ABSENT;
    let middle = from + 1;
    while (middle < to && bytes[middle] !== comma) middle++;
    const one = this.integer(from + 1, middle);
    const two = this.integer(bytes[middle + 1] === space ? middle + 2 : middle + 1, to - 1);
    return one === -1 || two === -1 ? ABSENT : this.dictionary.internPair(-2 - one, -2 - two);
  }

  #skipHeader(): void {
    const { line, cells } = this.layout.header;
    if (cells.some((cell) => cell.includes('\n'))) throw new UnusualRows();
    for (let lines = 0; lines < line; lines++) {
      const end = this.bytes.indexOf(newline, this.#at);
      this.#at = end === -1 ? this.bytes.length : end + 1;
    }
    // Old files end lines with a lone CR.
    if (/\r(?!\n)/.test(this.bytes.toString('latin1', 0, this.#at))) throw new UnusualRows();
    this.line = line;
  }

  /** Finds the bounds of the cells of a line; false if it is empty. */
  #scanRow(): boolean {
    const bytes = this.bytes;
    const width = this.from.length;
    let at = this.#at;
    if (specialLineStarts.includes(bytes[at]!)) throw new UnusualRows();
    for (let column = 0; ; column++) {
      const begin = at;
      at = this.#skipBlanks(at);
      let from = at;
      let to = at;
      if (bytes[at] === quote) {
        from = ++at;
        while (at < bytes.length && bytes[at] !== quote && bytes[at]! >= space) at++;
        to = at;
        // Two quotes stand for one.
        if (bytes[at] !== quote || bytes[at + 1] === quote) throw new UnusualRows();
        at = this.#skipBlanks(at + 1);
      } else {
        while (
          at < bytes.length &&
          bytes[at] !== this.#separator &&
          bytes[at] !== newline &&
          bytes[at] !== carriageReturn
        )
          at++;
        to = at;
        while (to > from && (bytes[to - 1] === space || bytes[to - 1] === tab)) to--;
        // Unless the header has them too, the spaces may be part of a value.
        if (to - from < at - begin && this.layout.header.padded === undefined) throw new UnusualRows();
        // Other characters may count as white space.
        if (to > from && (mayBeSpace(bytes[from]!) || mayBeSpace(bytes[to - 1]!))) throw new UnusualRows();
      }
      const isLast = at >= bytes.length || bytes[at] !== this.#separator;
      if (isLast && column === 0 && from === to) {
        this.#at = this.#afterLineEnd(at);
        return false;
      }
      if (column >= width) throw new UnusualRows();
      this.from[column] = from;
      this.to[column] = to;
      if (to > from) this.filledCells[column]!++;
      if (!isLast) at++;
      else if (column === width - 1) {
        this.#at = this.#afterLineEnd(at);
        return true;
      } else throw new UnusualRows();
    }
  }

  #skipBlanks(from: number): number {
    const bytes = this.bytes;
    let at = from;
    while (bytes[at] === space || (bytes[at] === tab && this.#separator !== tab)) at++;
    return at;
  }

  #afterLineEnd(at: number): number {
    const end = this.bytes[at] === carriageReturn ? at + 1 : at;
    if (end < this.bytes.length && this.bytes[end] !== newline) throw new UnusualRows();
    return end + 1;
  }
}

function mayBeSpace(byte: number): boolean {
  return byte <= space || byte >= 128;
}
