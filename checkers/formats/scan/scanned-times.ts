// Reads the times of scanned rows as nanoseconds since the first one.

import { digitsOf, type TimeColumn, type Unit } from '../table/table-columns.ts';
import { guessedUnitNotes, likelyUnit, parseDate, unitOfTimes } from '../table/table-times.ts';
import { type ScannedRows, UnusualRows } from './scanned-rows.ts';

const point = 46;
const zero = 48;
/** A time is split into its last nine digits and at most this many before them. */
const maxHighDigits = 15;
const lowDigits = 9;
const nanosPerSecond = 1_000_000_000n;

export class ScannedTimes {
  readonly #rows: ScannedRows;
  /** For a column without a unit in its name. Unless it is given, the first time suggests one. */
  unit: Unit | undefined;
  hasDecimals = false;
  #notation: 'numbers' | 'dates' | 'dates with zones' | undefined;
  /** The first time: its last nine digits, and those before them. */
  #originHigh = Number.NaN;
  #originLow = 0;
  #longestStart = '';
  #maxStartDistance = 0;

  constructor(rows: ScannedRows, unit: Unit | undefined) {
    this.#rows = rows;
    this.unit = unit;
  }

  start(column: TimeColumn): number {
    const rows = this.#rows;
    if (rows.to[column.at]! - rows.from[column.at]! > this.#longestStart.length)
      this.#longestStart = rows.textAt(column.at);
    const time = this.read(column);
    this.#maxStartDistance = Math.max(this.#maxStartDistance, Math.abs(time));
    return time;
  }

  read({ at, unit }: TimeColumn): number {
    this.unit ??= likelyUnit(this.#longestStart);
    const time = this.#number(at, digitsOf(unit ?? this.unit));
    return Number.isNaN(time) ? this.#date(at) : time;
  }

  /** The unit that all start times together suggest. */
  get likelyUnit(): Unit | undefined {
    if (this.unit === undefined || this.#notation !== 'numbers') return this.unit;
    return unitOfTimes(this.#longestStart, this.#maxStartDistance / 10 ** digitsOf(this.unit));
  }

  unitNotes(columns: readonly TimeColumn[]): string[] {
    return guessedUnitNotes(columns, this.#longestStart, this.unit ?? 'ms');
  }

  /** NaN if the cell is not a plain number. */
  #number(column: number, decimals: number): number {
    const { bytes } = this.#rows;
    const from = this.#rows.from[column]!;
    const to = this.#rows.to[column]!;
    let dot = from;
    while (dot < to && bytes[dot] !== point) dot++;
    const digits = dot - from + decimals;
    if (dot === from || dot === to - 1 || digits > maxHighDigits + lowDigits) return Number.NaN;
    let high = 0;
    let low = 0;
    for (let index = 0, at = from; index < digits; index++, at++) {
      if (at === dot) at++;
      const digit = at < to ? bytes[at]! - zero : 0;
      if (digit < 0 || digit > 9) return Number.NaN;
      if (index < digits - lowDigits) high = 10 * high + digit;
      else low = 10 * low + digit;
    }
    // Digits below a nanosecond are validated but ignored.
    for (let at = dot + 1 + decimals; at < to; at++)
      if (bytes[at]! < zero || bytes[at]! > zero + 9) return Number.NaN;
    if (dot < to) this.hasDecimals = true;
    if ((this.#notation ??= 'numbers') !== 'numbers') throw new UnusualRows();
    return this.#sinceOrigin(high, low);
  }

  #date(column: number): number {
    const date = parseDate(this.#rows.textAt(column));
    const notation = date?.hasZone === true ? 'dates with zones' : 'dates';
    if (date === undefined || (this.#notation ??= notation) !== notation) throw new UnusualRows();
    return this.#sinceOrigin(Number(date.nanos / nanosPerSecond), Number(date.nanos % nanosPerSecond));
  }

  #sinceOrigin(high: number, low: number): number {
    if (Number.isNaN(this.#originHigh)) [this.#originHigh, this.#originLow] = [high, low];
    return (high - this.#originHigh) * 1e9 + (low - this.#originLow);
  }
}
