// The fast path for typical tables: reads calls directly from the bytes, without allocating an object or a string per call.
// That makes the check of a large table about four times as fast.
// Other tables fall back on read-table.ts, which also reports errors.

import { Buffer } from 'node:buffer';
import { ABSENT, NO_PAIR, typeCode } from '../../history/columns.ts';
import { FormatError } from '../../history/history-file-error.ts';
import { KeyNumbers } from '../../history/key-numbers.ts';
import type { Dictionary } from '../../history/value-dictionary.ts';
import { TextNumbers } from '../lines/text-numbers.ts';
import type { ImportedHistory } from '../rules/imported-history.ts';
import { importValue } from '../rules/imported-value.ts';
import { indeterminateCallsNote, makeTimesRelative } from './add-calls.ts';
import { type CallColumns, callColumns, cellNumber, firstCalls } from './call-columns.ts';
import { isErrorCell, noteOfPlaceholders, outcomes, queryFunctions, vagueFailures } from './table-calls.ts';
import { digitsOf, isResultColumn, type Role, type TimeColumn } from './table-columns.ts';
import { countDropped, isMetadata } from './table-extras.ts';
import type { TableLayout } from './table-layout.ts';
import { likelyUnit } from './table-times.ts';
import { isPlaceholder, listedStrings, ValueReader } from './table-values.ts';

const tab = 9;
const newline = 10;
const carriageReturn = 13;
const space = 32;
const quote = 34;
const comma = 44;
const minus = 45;
const point = 46;
const zero = 48;
const openBracket = 91;
const closeBracket = 93;
/** Lines that begin with these may be comments or rules. */
const specialLineStarts = Buffer.from('#/`-+=:');
/** A time is split into its last nine digits and at most this many before them. */
const maxHighDigits = 15;
const maxLowDigits = 9;

/** Thrown at the first cell that the fast path cannot handle. Never escapes this module. */
class UnsupportedTable extends Error {}

/** Undefined for an unusual table. `bytes` are valid UTF-8. */
export function scanTable(
  bytes: Buffer,
  layout: TableLayout,
  history: ImportedHistory,
): CallColumns | undefined {
  const { start, end, others } = layout.columns;
  const isSupported =
    start !== undefined &&
    end !== undefined &&
    others.every(({ name }) => isMetadata(name)) &&
    layout.separator < '~';
  if (!isSupported) return undefined;
  try {
    return new TableScanner(bytes, layout, start, end, history).read();
  } catch (error) {
    if (error instanceof UnsupportedTable || error instanceof FormatError) return undefined;
    throw error;
  }
}

class TableScanner {
  readonly #bytes: Buffer;
  readonly #layout: TableLayout;
  readonly #separator: number;
  readonly #history: ImportedHistory;
  readonly #dictionary: Dictionary;
  readonly #texts: TextNumbers;
  /** The bounds of the cells of a row. */
  readonly #from: Int32Array;
  readonly #to: Int32Array;
  readonly #filledCells: Uint32Array;
  #at = 0;
  readonly #start: TimeColumn;
  readonly #end: TimeColumn;
  #longestStart = '';
  /** The first time of the table: its last nine digits, and those before them. */
  #originHigh = -1;
  #originLow = 0;
  #hasDecimals = false;

  constructor(
    bytes: Buffer,
    layout: TableLayout,
    start: TimeColumn,
    end: TimeColumn,
    history: ImportedHistory,
  ) {
    const width = layout.header.cells.length;
    this.#bytes = bytes;
    this.#layout = layout;
    this.#separator = layout.separator.charCodeAt(0);
    this.#history = history;
    this.#dictionary = history.builder.dictionary;
    this.#texts = new TextNumbers(this.#dictionary);
    this.#from = new Int32Array(width);
    this.#to = new Int32Array(width);
    this.#filledCells = new Uint32Array(width);
    this.#start = start;
    this.#end = end;
  }

  read(): CallColumns {
    const dictionary = this.#dictionary;
    const { roles } = this.#layout.columns;
    let line = this.#skipHeader();
    const calls = callColumns(this.#linesLeft(), roles.has('node'));
    const [process, f, key, value, type, node, error] = (
      ['process', 'f', 'key', 'value', 'type', 'node', 'error'] as const satisfies readonly Role[]
    ).map((role) => roles.get(role) ?? -1) as [number, number, number, number, number, number, number];
    const keys = new KeyNumbers(dictionary);
    const nemesis = dictionary.intern('nemesis');
    const known = memo((cell) => (isPlaceholder(this.#text(cell)) ? ABSENT : cell));
    const functions = memo((cell) => this.#functionOf(cell));
    const types = memo((cell) => this.#typeOf(known(cell)));
    let absentKeys = 0;
    const keyOf = memo((cell) => {
      // Placeholders that differ are keys.
      if (known(cell) === ABSENT && ++absentKeys > 1) throw new UnsupportedTable();
      return keys.of(known(cell));
    });
    const nodeOf = memo((cell) => dictionary.intern(this.#text(known(cell)) || undefined));
    const unit = this.#start.unit ?? this.#end.unit;
    let guessedUnit = unit;
    const indeterminate = { count: 0, line: 0 };
    let count = 0;
    for (; this.#at < this.#bytes.length; line++) {
      if (!this.#scanRow()) continue;
      guessedUnit ??= likelyUnit(this.#textAt(this.#start.at));
      const outcome = types(this.#cell(type));
      const code = outcome & 3;
      const client = known(this.#cell(process));
      if (client === nemesis || known(this.#cell(error)) !== ABSENT) throw new UnsupportedTable();
      const startTime = this.#time(this.#start, digitsOf(this.#start.unit ?? guessedUnit));
      const hasEnd = this.#from[this.#end.at]! < this.#to[this.#end.at]!;
      // A placeholder such as -1, for a call that did not end.
      if (hasEnd && this.#bytes[this.#from[this.#end.at]!] === minus) throw new UnsupportedTable();
      // The end of an operation with an unknown outcome is ignored, but must be a well-formed time.
      const until = hasEnd ? this.#time(this.#end, digitsOf(this.#end.unit ?? guessedUnit)) : Number.NaN;
      const endTime = code === typeCode.info ? Number.NaN : until;
      // A call without an end must have no outcome, or an unknown one.
      if (endTime < startTime || (!hasEnd && outcome !== 1 + UNCONFIRMED && code !== typeCode.info))
        throw new UnsupportedTable();
      if (
        unit === undefined &&
        this.#to[this.#start.at]! - this.#from[this.#start.at]! > this.#longestStart.length
      )
        this.#longestStart = this.#textAt(this.#start.at);
      if (code === typeCode.info && outcome >= UNCONFIRMED && indeterminate.count++ === 0)
        indeterminate.line = line;
      calls.line[count] = line;
      calls.client[count] = client;
      calls.f[count] = functions(this.#cell(f));
      calls.key[count] = keyOf(this.#cell(key));
      calls.node[count] = nodeOf(this.#cell(node));
      calls.value[count] = this.#value(value);
      calls.type[count] = code;
      calls.start[count] = startTime;
      calls.end[count++] = endTime;
    }
    if (unit === undefined && likelyUnit(this.#longestStart) !== guessedUnit) throw new UnsupportedTable();
    const rows = firstCalls(calls, count);
    makeTimesRelative(rows);
    const notes = [
      this.#readValues(rows),
      indeterminate.count > 0 && indeterminateCallsNote(indeterminate.count, indeterminate.line),
    ];
    this.#history.notes.push(...notes.filter((note) => typeof note === 'string'));
    countDropped(this.#layout, (at) => this.#filledCells[at]!, this.#history.ignored);
    return rows;
  }

  /** Returns the number of the first line below the header. */
  #skipHeader(): number {
    const { line, cells } = this.#layout.header;
    if (cells.some((cell) => cell.includes('\n'))) throw new UnsupportedTable();
    for (let lines = 0; lines < line; lines++) {
      const end = this.#bytes.indexOf(newline, this.#at);
      this.#at = end === -1 ? this.#bytes.length : end + 1;
    }
    // Old files end lines with a lone CR.
    if (/\r(?!\n)/.test(this.#bytes.toString('latin1', 0, this.#at))) throw new UnsupportedTable();
    return line + 1;
  }

  #linesLeft(): number {
    let lines = 1;
    for (
      let at = this.#bytes.indexOf(newline, this.#at);
      at !== -1;
      at = this.#bytes.indexOf(newline, at + 1)
    )
      lines++;
    return lines;
  }

  /** Finds the bounds of the cells of a line; false if it is empty. */
  #scanRow(): boolean {
    const bytes = this.#bytes;
    const width = this.#from.length;
    let at = this.#at;
    if (specialLineStarts.includes(bytes[at]!)) throw new UnsupportedTable();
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
        if (bytes[at] !== quote || bytes[at + 1] === quote) throw new UnsupportedTable();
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
        if (to - from < at - begin && this.#layout.header.padded === undefined) throw new UnsupportedTable();
        // Other characters may count as white space.
        if (to > from && (mayBeSpace(bytes[from]!) || mayBeSpace(bytes[to - 1]!)))
          throw new UnsupportedTable();
      }
      const isLast = at >= bytes.length || bytes[at] !== this.#separator;
      if (isLast && column === 0 && from === to) {
        this.#at = this.#afterLineEnd(at);
        return false;
      }
      if (column >= width) throw new UnsupportedTable();
      this.#from[column] = from;
      this.#to[column] = to;
      if (to > from) this.#filledCells[column]!++;
      if (!isLast) at++;
      else if (column === width - 1) {
        this.#at = this.#afterLineEnd(at);
        return true;
      } else throw new UnsupportedTable();
    }
  }

  #skipBlanks(from: number): number {
    const bytes = this.#bytes;
    let at = from;
    while (bytes[at] === space || (bytes[at] === tab && this.#separator !== tab)) at++;
    return at;
  }

  #afterLineEnd(at: number): number {
    const end = this.#bytes[at] === carriageReturn ? at + 1 : at;
    if (end < this.#bytes.length && this.#bytes[end] !== newline) throw new UnsupportedTable();
    return end + 1;
  }

  #textAt(column: number): string {
    return this.#bytes.toString('utf8', this.#from[column], this.#to[column]);
  }

  /** The number of a cell, see {@link cellNumber}. */
  #cell(column: number): number {
    if (column === -1) return ABSENT;
    const bytes = this.#bytes;
    const [from, to] = [this.#from[column]!, this.#to[column]!];
    if (from === to) return ABSENT;
    const number = this.#integer(from, to);
    if (number !== -1) return -2 - number;
    const isText = bytes[from]! > zero + 9;
    return isText ? this.#texts.of(bytes, from, to) : cellNumber(this.#textAt(column), this.#dictionary);
  }

  /** Like `#cell`, except that `[1,2]`, the value of a cas, gets the dictionary number of the pair. */
  #value(column: number): number {
    if (column === -1) return ABSENT;
    const bytes = this.#bytes;
    const [from, to] = [this.#from[column]!, this.#to[column]!];
    if (bytes[from] !== openBracket || bytes[to - 1] !== closeBracket) return this.#cell(column);
    let middle = from + 1;
    while (middle < to && bytes[middle] !== comma) middle++;
    const second = bytes[middle + 1] === space ? middle + 2 : middle + 1;
    const [one, two] = [this.#integer(from + 1, middle), this.#integer(second, to - 1)];
    return one === -1 || two === -1 ? this.#cell(column) : this.#dictionary.internPair(-2 - one, -2 - two);
  }

  /** Parses a short non-negative integer; -1 for anything else. */
  #integer(from: number, to: number): number {
    const bytes = this.#bytes;
    const length = to - from;
    if (length < 1 || length > maxLowDigits || (length > 1 && bytes[from] === zero)) return -1;
    let number = 0;
    for (let at = from; at < to; at++) {
      const digit = bytes[at]! - zero;
      if (digit < 0 || digit > 9) return -1;
      number = 10 * number + digit;
    }
    return number;
  }

  #text(cell: number): string {
    const value = this.#dictionary.get(cell) ?? '';
    return typeof value === 'string' ? value : JSON.stringify(value);
  }

  /** Nanoseconds since the first time that was read. */
  #time({ at: column }: TimeColumn, decimals: number): number {
    const bytes = this.#bytes;
    const [from, to] = [this.#from[column]!, this.#to[column]!];
    let dot = from;
    while (dot < to && bytes[dot] !== point) dot++;
    const digits = dot - from + decimals;
    if (dot === from || dot === to - 1 || digits > maxHighDigits + maxLowDigits) throw new UnsupportedTable();
    if (dot < to) this.#hasDecimals = true;
    let [high, low] = [0, 0];
    for (let index = 0, at = from; index < digits; index++, at++) {
      if (at === dot) at++;
      const digit = at < to ? bytes[at]! - zero : 0;
      if (digit < 0 || digit > 9) throw new UnsupportedTable();
      if (index < digits - maxLowDigits) high = 10 * high + digit;
      else low = 10 * low + digit;
    }
    // Digits below a nanosecond are validated but ignored.
    for (let at = dot + 1 + decimals; at < to; at++)
      if (bytes[at]! < zero || bytes[at]! > zero + 9) throw new UnsupportedTable();
    if (this.#originHigh === -1) [this.#originHigh, this.#originLow] = [high, low];
    return (high - this.#originHigh) * 1e9 + low - this.#originLow;
  }

  #functionOf(cell: number): number {
    const name = this.#text(cell).toLowerCase();
    // The type of an appended value depends on the reads.
    if (name === '' || name === 'append' || outcomes.has(name)) throw new UnsupportedTable();
    return this.#dictionary.intern(name);
  }

  /** The type code, plus UNCONFIRMED if the cell does not state a definite outcome. */
  #typeOf(cell: number): number {
    const name = this.#text(cell).toLowerCase();
    if (name === '') return typeCode.ok + UNCONFIRMED;
    const type = outcomes.get(name);
    if (type === undefined || type === 'invoke') throw new UnsupportedTable();
    const { header, columns } = this.#layout;
    // In a result column, a word such as true or pending may be what the call returned.
    if (name !== type && isResultColumn(header.cells[columns.roles.get('type') ?? -1] ?? ''))
      throw new UnsupportedTable();
    return typeCode[type] + (vagueFailures.includes(name) ? UNCONFIRMED : 0);
  }

  /** Replaces the cells by their values. Returns a note if any were placeholders. */
  #readValues({ value, f, type, line }: CallColumns): string | undefined {
    const dictionary = this.#dictionary;
    const queries = new Set([...queryFunctions].map((name) => dictionary.intern(name)));
    const isText = (cell: number): boolean => cell >= 0 && dictionary.member(cell, 0) === NO_PAIR;
    const placeholder = memo((cell) => (isPlaceholder(this.#text(cell)) ? 1 : 0));
    const errorCell = memo((cell) => (isErrorCell('read', this.#text(cell)) ? 1 : 0));
    const placeholders = { count: 0, line: 0, text: '' };
    const given = new Map<number, number>();
    for (let call = 0; call < value.length; call++) {
      const cell = value[call]!;
      const isQuery = queries.has(f[call]!);
      const isUnanswered = isQuery && type[call]! >= typeCode.fail;
      if (isUnanswered && isText(cell) && errorCell(cell) === 1) throw new UnsupportedTable();
      if (isUnanswered) value[call] = ABSENT;
      else if (!isText(cell)) continue;
      else if (placeholder(cell) === 1) {
        // Whether a placeholder is an argument depends on the other calls.
        if (!isQuery) throw new UnsupportedTable();
        if (placeholders.count++ === 0)
          Object.assign(placeholders, { line: line[call], text: this.#text(cell) });
        value[call] = ABSENT;
      } else if (!given.has(cell)) given.set(cell, line[call]!);
    }
    const mayHaveCommas = this.#layout.separator === ';';
    const texts = [...given].map(([cell, at]) => ({ line: at, value: this.#text(cell) }));
    // Integers alone raise no doubt, and there may be millions.
    const integers = texts.length === 0 ? [] : [...new Set(value)].filter((cell) => cell < ABSENT);
    const cells = [...texts, ...integers.map((cell) => ({ line: 0, value: this.#text(cell) }))];
    // A placeholder may be a string that a cas wrote.
    if (placeholders.count > 0 && cells.flatMap(listedStrings).some(isPlaceholder))
      throw new UnsupportedTable();
    const reader = new ValueReader(
      cells,
      mayHaveCommas,
      mayHaveCommas && !this.#hasDecimals ? undefined : false,
    );
    // Whether two spellings of a number are one value depends on the calls that have them.
    if (reader.findMerged(cells) !== undefined) throw new UnsupportedTable();
    const areStrings = typeof reader.read({ line: 0, value: '1' }) === 'string';
    const valueOf = memo((cell) =>
      dictionary.intern(importValue(reader.read({ line: 0, value: this.#text(cell) }))),
    );
    for (let call = 0; call < value.length; call++) {
      if (isText(value[call]!) || (areStrings && value[call] !== ABSENT)) value[call] = valueOf(value[call]!);
    }
    return placeholders.count === 0 ? undefined : noteOfPlaceholders(placeholders);
  }
}

/** Added to a type code that is inferred rather than stated in a cell. */
const UNCONFIRMED = 4;

function memo(compute: (cell: number) => number): (cell: number) => number {
  const known = new Map<number, number>();
  return (cell) => {
    let result = known.get(cell);
    if (result === undefined) {
      result = compute(cell);
      known.set(cell, result);
    }
    return result;
  };
}

function mayBeSpace(byte: number): boolean {
  return byte <= space || byte >= 128;
}
