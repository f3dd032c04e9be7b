// Finds the fields of flat JSON records, in JSON Lines or in an array.

import type { Buffer } from 'node:buffer';
import { ABSENT } from '../../history/columns.ts';
import { isJsonObject, type Json, parseJson } from '../../json.ts';
import { maxDetectionBytes } from '../detect-format.ts';
import { closingQuote, FALLBACK, FormReader, isEnd, maxDigits } from '../lines/form-reader.ts';
import { endOfItem } from '../readers/json-spans.ts';
import { wrapperMembers } from '../readers/wrapped-history.ts';
import { isWholeCall } from '../records/record-form.ts';
import type { ImportedHistory } from '../rules/imported-history.ts';
import { importValue } from '../rules/imported-value.ts';
import { namedMicroOps } from '../rules/micro-operations.ts';
import { type CallColumns, cellNumber } from '../table/call-columns.ts';
import { isPlainWrite, queryFunctions } from '../table/table-calls.ts';
import type { TableLayout } from '../table/table-layout.ts';
import { layoutWith, maxFields, RecordNames } from './record-names.ts';
import { addScannedCalls, unlessUnusual } from './scan-calls.ts';
import { memo, ScannedRows, UnusualRows } from './scanned-rows.ts';

const tab = 9;
const newline = 10;
const carriageReturn = 13;
const space = 32;
const quote = 34;
const comma = 44;
const zero = 48;
const nine = 57;
const colon = 58;
const openBracket = 91;
const backslash = 92;
const closeBracket = 93;
const openBrace = 123;
const closeBrace = 125;

/** As many as nanoseconds since 1970 have. */
const maxTimeDigits = 19;

/** Whether {@link addFlatRecords} may be able to read a file with this beginning. */
export function beginsWithFlatRecord(beginning: string): boolean {
  return firstRecordLayout(beginning) !== undefined;
}

/** See {@link addScannedCalls}. */
export function addFlatRecords(file: { bytes: Buffer }, history: ImportedHistory): boolean {
  const isPlain = !history.keepsFields && history.mapping === undefined;
  return isPlain && addScannedCalls(file, (bytes) => new JsonRecords(bytes, history), history);
}

function firstRecordLayout(beginning: string): TableLayout | undefined {
  const start = beginning.indexOf('{');
  const first = start === -1 ? '' : beginning.slice(start, endOfItem(beginning, start) ?? start);
  const record = parseJson(first);
  if (!isJsonObject(record) || !isWholeCall(new Map(Object.entries(record)))) return undefined;
  if (wrapperMembers(first, 0).length > 0) return undefined;
  return unlessUnusual(() => layoutWith(Object.keys(record)));
}

class JsonRecords extends ScannedRows {
  readonly #names: RecordNames;
  readonly #forms: FormReader;
  readonly #isArray: boolean;
  #at = 0;
  /** The end of the line on which the current record begins. */
  #lineEnd = -1;
  /** One bit for each column whose string has an escape in the current record. */
  #escaped = 0;
  #value = ABSENT;
  layout: TableLayout;

  constructor(bytes: Buffer, { builder: { dictionary }, style }: ImportedHistory) {
    super(bytes, maxFields, dictionary);
    const layout = firstRecordLayout(bytes.toString('utf8', 0, maxDetectionBytes));
    if (layout === undefined) throw new UnusualRows();
    this.layout = layout;
    this.#names = new RecordNames(layout);
    const convert = (json: Json): Json | undefined => {
      if (style !== 'own' && namedMicroOps(json) !== json) throw new UnusualRows();
      return importValue(json);
    };
    this.#forms = new FormReader(dictionary, 'indented json', convert);
    this.#isArray = this.#skipSpace() === openBracket;
    if (this.#isArray) this.#at++;
  }

  maxRows(): number {
    return this.count(openBrace);
  }

  next(): boolean {
    if (this.#skipSpace() !== openBrace) return this.#end();
    while (this.#lineEnd < this.#at) {
      this.line++;
      const end = this.bytes.indexOf(newline, this.#lineEnd + 1);
      this.#lineEnd = end === -1 ? this.bytes.length : end;
    }
    this.#readFields();
    if (this.#skipSpace() === comma) this.#at++;
    return true;
  }

  value(): number {
    return this.#value;
  }

  settleValues({ f, value }: CallColumns): undefined {
    const { dictionary } = this;
    const isQuery = memo((name) => queryFunctions.has(this.textOf(name)));
    // Go has no other string for an absent key.
    const empty = dictionary.intern('');
    if (!value.includes(empty)) return;
    if (value.some((id, call) => id === empty && isPlainWrite(this.textOf(f[call]!)))) return;
    for (let call = 0; call < value.length; call++)
      if (value[call] === empty && isQuery(f[call]!)) value[call] = ABSENT;
  }

  override textAt(column: number): string {
    const text = super.textAt(column);
    const unescaped = this.#isEscaped(column) ? parseJson(`"${text}"`) : text;
    if (typeof unescaped !== 'string') throw new UnusualRows();
    return unescaped;
  }

  override cell(column: number): number {
    return this.#isEscaped(column) ? cellNumber(this.textAt(column), this.dictionary) : super.cell(column);
  }

  #isEscaped(column: number): boolean {
    return column !== -1 && (this.#escaped & (1 << column)) !== 0;
  }

  #end(): false {
    if (this.#isArray && this.bytes[this.#at++] !== closeBracket) throw new UnusualRows();
    if (this.#skipSpace() !== -1) throw new UnusualRows();
    return false;
  }

  /** Returns the next byte, or -1 at the end of the file. */
  #skipSpace(): number {
    for (const { bytes } = this; this.#at < bytes.length; this.#at++) {
      const byte = bytes[this.#at]!;
      if (byte > space || (byte !== space && byte !== newline && byte !== carriageReturn && byte !== tab))
        return byte;
    }
    return -1;
  }

  #readFields(): void {
    const names = this.#names;
    let seen = 0;
    let column = -1;
    this.#escaped = 0;
    this.#value = ABSENT;
    do {
      this.#at++;
      this.#skipSpace();
      column = names.columnAt(this.bytes, this.#at, column + 1);
      this.#at += names.lengthOf(column);
      if ((seen & (1 << column)) !== 0 || this.#skipSpace() !== colon) throw new UnusualRows();
      seen |= 1 << column;
      this.#at++;
      this.#readCell(column);
    } while (this.#skipSpace() === comma);
    if (this.bytes[this.#at++] !== closeBrace) throw new UnusualRows();
    this.layout = names.layout;
    for (column = 0; column < names.count; column++) {
      if ((seen & (1 << column)) === 0) this.to[column] = this.from[column]!;
      else if (this.to[column]! > this.from[column]!) this.filledCells[column]!++;
    }
  }

  #readCell(column: number): void {
    const kind = this.#names.kinds[column];
    const isString = this.#skipSpace() === quote;
    const start = this.#at;
    if (isString) this.#readString(column);
    if (kind === 'value') this.#value = this.#readValue(column, start, isString);
    else if (kind === 'f' && !isString) throw new UnusualRows();
    else if (!isString) this.#readNumberOrNull(column, kind === 'time');
    // Its escapes have not been checked.
    else if (kind === 'other' && this.#isEscaped(column)) throw new UnusualRows();
  }

  #readString(column: number): void {
    const { bytes } = this;
    const start = this.#at;
    let end = start + 1;
    while (bytes[end]! >= space && bytes[end] !== quote && bytes[end] !== backslash) end++;
    if (bytes[end] !== quote) {
      end = closingQuote(bytes, start);
      if (end === FALLBACK) throw new UnusualRows();
      this.#escaped |= 1 << column;
    }
    this.from[column] = start + 1;
    this.to[column] = end;
    this.#at = end + 1;
  }

  #readValue(column: number, start: number, isString: boolean): number {
    const { bytes } = this;
    if (isString && !this.#isEscaped(column)) return this.texts.of(bytes, start + 1, this.#at - 1);
    if (isString) return this.dictionary.intern(this.textAt(column));
    let end = this.#endOfDigits(start);
    const integer = isEnd(bytes[end]!) ? this.integer(start, end) : -1;
    let value = -2 - integer;
    if (integer === -1) {
      value = this.#forms.read(bytes, start);
      if (value === FALLBACK) throw new UnusualRows();
      end = this.#forms.end;
    }
    this.from[column] = start;
    this.to[column] = this.#at = end;
    return value;
  }

  /** The cell gets the text that JavaScript writes for the number. */
  #readNumberOrNull(column: number, isTime: boolean): void {
    const { bytes } = this;
    const start = this.#at;
    let end = this.#endOfDigits(start);
    const digits = end - start;
    const isInteger = digits > 0 && (digits === 1 || bytes[start] !== zero) && isEnd(bytes[end]!);
    this.from[column] = start;
    if (isInteger && digits <= (isTime ? maxTimeDigits : maxDigits)) {
      this.to[column] = this.#at = end;
      return;
    }
    while (end < bytes.length && !isEnd(bytes[end]!)) end++;
    this.#at = end;
    const written = bytes.toString('latin1', start, end);

    this.to[column] = written === 'null' ? start : start + shortestLength(written);
  }

  #endOfDigits(start: number): number {
    let end = start;
    while (this.bytes[end]! >= zero && this.bytes[end]! <= nine) end++;
    return end;
  }
}

/** The length of a number without the `.0` that Python writes. Throws UnusualRows if it differs from its shortest form in any other way. */
function shortestLength(written: string): number {
  const number = Number(written);
  const text = String(number);
  const isSame = written === text || (written === `${text}.0` && Number.isSafeInteger(number));
  if (!isSame || !Number.isFinite(number)) throw new UnusualRows();
  return text.length;
}
