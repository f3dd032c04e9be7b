// The rows of a table or the records of a JSON file, one at a time, as positions in the file's bytes.

import type { Buffer } from 'node:buffer';
import { ABSENT } from '../../history/columns.ts';
import type { Dictionary } from '../../history/value-dictionary.ts';
import { TextNumbers } from '../lines/text-numbers.ts';
import { type CallColumns, cellNumber } from '../table/call-columns.ts';
import type { TableLayout } from '../table/table-layout.ts';

const zero = 48;
/** Integers of this many digits are their own dictionary numbers. */
const maxShortDigits = 9;
/** Positions are 31-bit integers. */
const maxBytes = 2 ** 31 - 2;

/** Thrown at the first cell that the fast path cannot handle. Never escapes this directory. */
export class UnusualRows extends Error {}

export abstract class ScannedRows {
  readonly bytes: Buffer;
  readonly dictionary: Dictionary;
  protected readonly texts: TextNumbers;
  /** By column: the bounds of the current row's cell, without its quotes. */
  readonly from: Uint32Array;
  readonly to: Uint32Array;
  /** By column: how many cells have not been empty. */
  readonly filledCells: Uint32Array;
  /** Where the current row begins. */
  line = 0;
  /** Replaced when a row adds a column. The earlier columns keep their positions and their roles. */
  abstract layout: TableLayout;

  constructor(bytes: Buffer, maxColumns: number, dictionary: Dictionary) {
    if (bytes.length > maxBytes) throw new UnusualRows();
    this.bytes = bytes;
    this.dictionary = dictionary;
    this.texts = new TextNumbers(dictionary);
    this.from = new Uint32Array(maxColumns);
    this.to = new Uint32Array(maxColumns);
    this.filledCells = new Uint32Array(maxColumns);
  }

  abstract maxRows(): number;

  /** Moves to the next row; false if there is none. */
  abstract next(): boolean;

  /** A number for the cell in the column of values, which {@link settleValues} gets back. */
  abstract value(column: number): number;

  /** Turns those numbers into dictionary numbers, once all rows are known. Returns a note on what it assumed. */
  abstract settleValues(calls: CallColumns, hasDecimalTimes: boolean): string | undefined;

  textAt(column: number): string {
    return this.bytes.toString('utf8', this.from[column], this.to[column]);
  }

  /** The number of a cell, see {@link cellNumber}. A column that does not exist is -1. */
  cell(column: number): number {
    if (column === -1) return ABSENT;
    const from = this.from[column]!;
    const to = this.to[column]!;
    if (from === to) return ABSENT;
    const number = this.integer(from, to);
    if (number !== -1) return -2 - number;
    const isText = this.bytes[from]! > zero + 9;
    return isText ? this.texts.of(this.bytes, from, to) : cellNumber(this.textAt(column), this.dictionary);
  }

  /** The text of a cell by its number. */
  textOf(cell: number): string {
    const value = this.dictionary.get(cell) ?? '';
    return typeof value === 'string' ? value : JSON.stringify(value);
  }

  /** Parses a short non-negative integer; -1 for anything else. */
  protected integer(from: number, to: number): number {
    const { bytes } = this;
    const length = to - from;
    if (length < 1 || length > maxShortDigits || (length > 1 && bytes[from] === zero)) return -1;
    let number = 0;
    for (let at = from; at < to; at++) {
      const digit = bytes[at]! - zero;
      if (digit < 0 || digit > 9) return -1;
      number = 10 * number + digit;
    }
    return number;
  }

  protected count(byte: number): number {
    let count = 0;
    for (let at = this.bytes.indexOf(byte); at !== -1; at = this.bytes.indexOf(byte, at + 1)) count++;
    return count;
  }
}

/** Calls `compute` once for each distinct cell. */
export function memo<Result>(compute: (cell: number) => Result): (cell: number) => Result {
  const known = new Map<number, Result>();
  return (cell) => {
    let result = known.get(cell);
    if (result === undefined) {
      result = compute(cell);
      known.set(cell, result);
    }
    return result;
  };
}
