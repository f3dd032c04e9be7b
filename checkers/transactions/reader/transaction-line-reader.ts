// The fast path for large transaction histories with one event per line, in EDN or JSON. It allocates no object per
// operation. Anything else falls back on the general readers, which also report errors.

import { Buffer } from 'node:buffer';
import { finalTimeoutMark } from '../../faults/final-timeout.ts';
import { roleOf } from '../../formats/fields/field-roles.ts';
import { marks } from '../../formats/rules/imported-operation.ts';
import { ABSENT, INFO, INVOKE, NEMESIS, typeCode, types } from '../../history/columns.ts';
import {
  type DataType,
  FAILED,
  NEVER,
  NIL,
  OK,
  TransactionTable,
  UNKNOWN,
  withCapacity,
} from '../transaction-table.ts';
import { EventColumns } from './event-columns.ts';
import { isSeparator, LongestListText } from './longest-list-text.ts';

export interface TransactionLines {
  readonly table: TransactionTable;
  readonly events: EventColumns;
  /** The number of the last line, if it is truncated. */
  readonly cutLine?: number;
}

const newline = 10;
const quote = 34;
const colon = 58;
const openBracket = 91;
const closeBracket = 93;
const openBrace = 123;
const closeBrace = 125;
const backslash = 92;

/** Higher process numbers are left to the general readers. */
const maxProcesses = 1 << 24;

/** Thrown at the first byte that the fast path cannot handle. Never escapes this module. */
class UnsupportedText extends Error {}

export class TransactionLineReader {
  readonly #totalBytes: number;
  #bytes: Buffer = Buffer.allocUnsafe(1 << 22);
  #length = 0;
  #at = 0;
  #lines = 0;
  #table: TransactionTable | undefined;
  readonly #events = new EventColumns();
  readonly #longest: LongestListText[] = [];
  #list = new Int32Array(1024);
  /** By process: the event of its open invocation (-1: none), and the offset of that invocation's value. */
  #openEvent = new Int32Array(1024).fill(-1);
  #openValue = new Int32Array(1024);
  #isRetired = new Uint8Array(1024);
  /** Copies of open invocations' values whose bytes have left the buffer. */
  readonly #savedValues = new Map<number, Buffer>();
  readonly #keyRows = new Map<number, number>();

  /** `totalBytes` is the length of the whole text, if known. It saves time in large files. */
  constructor(totalBytes = 0) {
    this.#totalBytes = totalBytes;
  }

  /** Returns whether the text is still in the supported form. */
  push(chunk: Uint8Array): boolean {
    if (this.#length + chunk.length + 1 > this.#bytes.length) {
      const larger = Buffer.allocUnsafe(2 * (this.#length + chunk.length + 1));
      this.#bytes.copy(larger, 0, 0, this.#length);
      this.#bytes = larger;
    }
    this.#bytes.set(chunk, this.#length);
    this.#length += chunk.length;
    this.#table ??= tableFor(this.#bytes.subarray(0, this.#length));
    const isFirst = this.#lines === 0;
    const isSupported = this.#tryRead(() =>
      this.#readLines(this.#bytes.lastIndexOf(newline, this.#length - 1) + 1),
    );
    if (isFirst) this.#reserve(this.#totalBytes / chunk.length);
    return isSupported && this.#length <= MAX_LINE_BYTES;
  }

  /** `scale` is the ratio of the whole text's length to the length read so far. */
  #reserve(scale: number): void {
    const headroom = 1.1;
    this.#table?.reserve(Math.ceil(this.#table.size * scale * headroom));
    this.#events.reserve(Math.ceil(this.#events.count * scale * headroom));
  }

  /** Undefined if the text is not in the supported form. A truncated last line is supported. */
  end(): TransactionLines | undefined {
    const isTruncated = this.#length > 0 && this.#bytes[this.#length - 1] !== closeBrace;
    const isSupported = this.#tryRead(() => {
      if (isTruncated) this.#length = 0;
      else if (this.#length > 0) this.#bytes[this.#length++] = newline;
      this.#readLines(this.#length);
      this.#addUncompleted();
    });
    const table = this.#table;
    if (!isSupported || table === undefined || table.size === 0) return undefined;
    table.events = this.#events.count;
    return { table, events: this.#events, ...(isTruncated && { cutLine: this.#lines + 1 }) };
  }

  #tryRead(read: () => void): boolean {
    try {
      read();
      return true;
    } catch (error) {
      if (error instanceof UnsupportedText) return false;
      throw error;
    }
  }

  #readLines(end: number): void {
    this.#at = 0;
    while (this.#at < end) this.#line();
    // The next chunk overwrites these bytes, so save the values of open invocations.
    for (let process = 0; process < this.#openEvent.length; process++) {
      const value = this.#openValue[process]!;
      if (this.#openEvent[process] === -1 || value === -1) continue;
      this.#at = value;
      this.#skipValue();
      this.#savedValues.set(process, Buffer.from(this.#bytes.subarray(value, this.#at)));
      this.#openValue[process] = -1;
    }
    this.#bytes.copyWithin(0, end, this.#length);
    this.#length -= end;
  }

  #line(): void {
    const bytes = this.#bytes;
    this.#lines++;
    if (bytes[this.#at] === newline) {
      this.#at++;
      return;
    }
    this.#expect(openBrace);
    let type = -1;
    let process = ABSENT - 1;
    let time = -1;
    let value = -1;
    let name = '';
    let isTransaction = false;
    let areOperationsRead = false;
    for (;;) {
      this.#skipSeparators();
      if (bytes[this.#at] === closeBrace) break;
      const field = this.#fieldName();
      this.#skipSeparators();
      const start = this.#at;
      if (field === FIELD_TYPE) type = this.#type();
      else if (field === FIELD_PROCESS) process = this.#process();
      else if (field === FIELD_TIME) time = this.#integer();
      else if (field === FIELD_VALUE) {
        value = start;
        areOperationsRead = isTransaction && type !== -1 && type !== INVOKE;
        if (areOperationsRead) this.#operations(type === typeCode.ok);
        else this.#skipValue();
      } else {
        this.#skipValue();
        if (field === FIELD_F) {
          isTransaction = hasName(bytes, start, transactionName);
          if (process === NEMESIS || !isTransaction) name = this.#text(start);
        }
      }
    }
    this.#at++;
    if (bytes[this.#at] === 13) this.#at++;
    this.#expect(newline);
    const after = this.#at;
    if (type === -1 || process < NEMESIS) throw new UnsupportedText();
    const last = this.#events.count === 0 ? 0 : this.#events.time[this.#events.count - 1]!;
    if (time !== -1 && time < last) throw new UnsupportedText();
    const at = time === -1 ? last : time;
    if (process === NEMESIS) {
      // Lost writes are looked for in the whole history.
      if (
        name === 'phase' &&
        value !== -1 &&
        this.#bytes.toString('latin1', value, after).includes(finalTimeoutMark)
      )
        throw new UnsupportedText();
      this.#events.nemesis.set(this.#events.count, name);
      this.#events.add(type, NEMESIS, ABSENT, at);
      return;
    }
    if (!isTransaction || value === -1) throw new UnsupportedText();
    if (type === INVOKE) this.#invoke(process, value, at);
    else {
      if (!areOperationsRead) {
        this.#at = value;
        this.#operations(type === typeCode.ok);
        this.#at = after;
      }
      this.#complete(type, process, at);
    }
  }

  #invoke(process: number, value: number, time: number): void {
    if (process >= this.#openEvent.length) {
      const before = this.#openEvent.length;
      this.#openEvent = withCapacity(this.#openEvent, process + 1).fill(-1, before);
      this.#openValue = withCapacity(this.#openValue, this.#openEvent.length);
      this.#isRetired = withCapacity(this.#isRetired, this.#openEvent.length);
    }
    if (this.#openEvent[process] !== -1 || this.#isRetired[process] === 1) throw new UnsupportedText();
    this.#openEvent[process] = this.#events.count;
    this.#openValue[process] = value;
    this.#savedValues.delete(process);
    this.#events.add(INVOKE, process, ABSENT, time);
  }

  /** Call after the transaction's operations have been added to the table. */
  #complete(type: number, process: number, time: number): void {
    const invocation = process < this.#openEvent.length ? this.#openEvent[process]! : -1;
    if (invocation === -1) throw new UnsupportedText();
    this.#checkRequest(process, type === typeCode.ok);
    const event = this.#events.count;
    this.#events.add(type, process, invocation, time);
    this.#openEvent[process] = -1;
    if (type === INFO) this.#isRetired[process] = 1;
    const status = type === typeCode.ok ? OK : type === typeCode.fail ? FAILED : UNKNOWN;
    this.#table?.endTransaction(status, process, invocation, status === OK ? event : NEVER);
  }

  /** The operations that were just added must match the invocation's. Only a completion that is ok adds reads. */
  #checkRequest(process: number, hasReads: boolean): void {
    const table = this.#table ?? this.#unsupported();
    const [bytes, after] = [this.#bytes, this.#at];
    this.#at = this.#openValue[process]!;
    if (this.#at === -1) [this.#bytes, this.#at] = [this.#savedValues.get(process)!, 0];
    const write = table.dataType === 'lists' ? APPEND : WRITE;
    let op = table.firstOp[table.size]!;
    this.#expect(openBracket);
    for (this.#skipSeparators(); this.#bytes[this.#at] !== closeBracket; this.#skipSeparators()) {
      this.#expect(openBracket);
      this.#skipSeparators();
      const name = this.#operationName();
      this.#skipSeparators();
      const key = this.#keyRows.get(this.#atom());
      this.#skipSeparators();
      if (name === READ) this.#skipValue();
      else if (this.#atom() !== table.opValue[op]) throw new UnsupportedText();
      if (name !== READ || hasReads) {
        const added = table.isWrite[op] === 1 ? write : READ;
        if (name !== added || key !== table.opKey[op++]) throw new UnsupportedText();
      }
      this.#skipSeparators();
      this.#expect(closeBracket);
    }
    if (op !== table.opCount) throw new UnsupportedText();
    [this.#bytes, this.#at] = [bytes, after];
  }

  #addUncompleted(): void {
    for (const [process, text] of this.#savedValues) {
      const invocation = this.#openEvent[process]!;
      if (invocation === -1) continue;
      this.#bytes = Buffer.concat([text, Buffer.of(newline)]);
      this.#at = 0;
      this.#operations(false);
      this.#table?.endTransaction(UNKNOWN, process, invocation, NEVER);
    }
  }

  /** `[[:r 1 [2 3]] [:append 1 4]]`. */
  #operations(isOk: boolean): void {
    const bytes = this.#bytes;
    this.#expect(openBracket);
    for (;;) {
      this.#skipSeparators();
      if (bytes[this.#at] === closeBracket) break;
      this.#expect(openBracket);
      this.#skipSeparators();
      const name = this.#operationName();
      this.#skipSeparators();
      const code = this.#atom();
      this.#skipSeparators();
      if (name !== READ) {
        const table = this.#tableOf(name === APPEND ? 'lists' : 'registers');
        const value = this.#atom();
        if (value === NIL) throw new UnsupportedText();
        table.addOp(1, this.#keyRow(table, code), value);
      } else if (isOk) this.#read(code);
      else this.#skipValue();
      this.#skipSeparators();
      this.#expect(closeBracket);
    }
    this.#at++;
  }

  #read(keyCode: number): void {
    if (this.#bytes[this.#at] === openBracket) {
      const table = this.#tableOf('lists');
      this.#readList(table, this.#keyRow(table, keyCode));
      return;
    }
    const value = this.#atom();
    const table = value === NIL ? (this.#table ?? this.#unsupported()) : this.#tableOf('registers');
    if (table.dataType === 'lists') table.addOp(0, this.#keyRow(table, keyCode), 0);
    else table.addOp(0, this.#keyRow(table, keyCode), value);
  }

  #readList(table: TransactionTable, key: number): void {
    const bytes = this.#bytes;
    const from = ++this.#at;
    const text = (this.#longest[key] ??= new LongestListText());
    const common = text.commonLength(bytes, from);
    const next = bytes[from + common]!;
    if (next === closeBracket && text.endsElementAt(common)) {
      table.addOp(0, key, text.countAt(common));
      this.#at = from + common + 1;
      return;
    }
    const longest = table.longest[key]!;
    const continues =
      common === text.length &&
      longest.length === text.countAt(common) &&
      (common === 0 || isSeparator(next));
    if (continues && this.#continueList(text, from, from + common, longest)) {
      table.addOp(0, key, longest.length);
      return;
    }
    this.#at = from;
    let length = 0;
    for (;;) {
      this.#skipSeparators();
      if (bytes[this.#at] === closeBracket) break;
      this.#list = withCapacity(this.#list, length + 1);
      this.#list[length++] = this.#atom();
    }
    this.#at++;
    table.addListRead(key, this.#list, length);
  }

  /** Adds short integers with one separator between them. Returns false, at the first other text, if the rest has to be parsed. */
  #continueList(text: LongestListText, from: number, start: number, longest: number[]): boolean {
    const bytes = this.#bytes;
    let at = start;
    for (;;) {
      if (at > from) at++;
      const digits = at;
      let value = 0;
      let digit = bytes[at]! - 48;
      while (digit >= 0 && digit <= 9) {
        value = value * 10 + digit;
        digit = bytes[++at]! - 48;
      }
      const next = bytes[at]!;
      if (at === digits || at > digits + 8 || (next !== closeBracket && !isSeparator(next))) return false;
      longest.push(value);
      text.extend(bytes, from, at, longest.length);
      if (next === closeBracket) break;
    }
    this.#at = at + 1;
    return true;
  }

  #keyRow(table: TransactionTable, code: number): number {
    const known = this.#keyRows.get(code);
    if (known !== undefined) return known;
    const row = table.keyRowOf(code);
    this.#keyRows.set(code, row);
    return row;
  }

  /** Histories that mix data types are left to the general readers. */
  #tableOf(dataType: DataType): TransactionTable {
    const table = this.#table ?? this.#unsupported();
    return table.dataType === dataType ? table : this.#unsupported();
  }

  #unsupported(): never {
    throw new UnsupportedText();
  }

  #expect(byte: number): void {
    if (this.#bytes[this.#at] !== byte) throw new UnsupportedText();
    this.#at++;
  }

  /** Skips spaces and commas. */
  #skipSeparators(): void {
    const bytes = this.#bytes;
    while (isSeparator(bytes[this.#at]!)) this.#at++;
  }

  #fieldName(): number {
    const bytes = this.#bytes;
    const isJson = bytes[this.#at] === quote;
    if (!isJson && bytes[this.#at] !== colon) throw new UnsupportedText();
    const start = ++this.#at;
    let byte = bytes[this.#at]!;
    while ((byte >= 97 && byte <= 122) || byte === 45 || byte === 95) byte = bytes[++this.#at]!;
    const name = fieldOf(bytes, start, this.#at);
    // Leave longer keywords, such as `:committed?`, to the general readers.
    if (!isJson && !isSeparator(byte)) throw new UnsupportedText();
    if (name === FIELD_OTHER && roleOf(bytes.toString('latin1', start, this.#at)) !== undefined)
      throw new UnsupportedText();
    if (isJson) {
      this.#expect(quote);
      this.#skipSeparators();
      this.#expect(colon);
    }
    return name;
  }

  #type(): number {
    const start = this.#at;
    this.#skipValue();
    for (let type = 0; type < typeNames.length; type++) {
      if (hasName(this.#bytes, start, typeNames[type]!)) return type;
    }
    throw new UnsupportedText();
  }

  #process(): number {
    const start = this.#at;
    const byte = this.#bytes[start]!;
    if (byte >= 48 && byte <= 57) {
      const process = this.#integer();
      return process < maxProcesses ? process : this.#unsupported();
    }
    this.#skipValue();
    return this.#text(start) === 'nemesis' ? NEMESIS : this.#unsupported();
  }

  /** The string or keyword from `start` to the current offset. */
  #text(start: number): string {
    return this.#bytes.toString('utf8', start, this.#at).replaceAll(/^[:"]|"$/gu, '');
  }

  #integer(): number {
    const bytes = this.#bytes;
    const start = this.#at;
    let value = 0;
    let digit = bytes[start]! - 48;
    while (digit >= 0 && digit <= 9) {
      value = value * 10 + digit;
      digit = bytes[++this.#at]! - 48;
    }
    if (this.#at === start || value > Number.MAX_SAFE_INTEGER || !isEnd(bytes[this.#at]!))
      throw new UnsupportedText();
    return value;
  }

  #operationName(): number {
    const bytes = this.#bytes;
    const isJson = bytes[this.#at] === quote;
    if (!isJson && bytes[this.#at] !== colon) throw new UnsupportedText();
    const start = ++this.#at;
    while (bytes[this.#at]! >= 97 && bytes[this.#at]! <= 122) this.#at++;
    const length = this.#at - start;
    if (isJson) this.#expect(quote);
    if (length === 1 && bytes[start] === 114) return READ;
    if (length === 1 && bytes[start] === 119) return WRITE;
    if (hasName(bytes, start, appendName)) return APPEND;
    throw new UnsupportedText();
  }

  /** The code of an integer, a string or a keyword; NIL for nil. */
  #atom(): number {
    const bytes = this.#bytes;
    const start = this.#at;
    const first = bytes[start]!;
    if (first >= 48 && first <= 57) {
      const value = this.#integer();
      return value < 1 << 28 ? value : this.#codeOf(value);
    }
    this.#skipValue();
    const text = bytes.toString('utf8', start, this.#at);
    if (text === 'nil' || text === 'null') return NIL;
    if (first === colon) return this.#codeOf(text);
    if (first === quote && !text.includes('\\')) return this.#codeOf(text.slice(1, -1));
    throw new UnsupportedText();
  }

  #codeOf(value: number | string): number {
    return (this.#table ?? this.#unsupported()).codes.of(value);
  }

  /** Moves past any value. */
  #skipValue(): void {
    const bytes = this.#bytes;
    let depth = 0;
    let at = this.#at;
    for (;;) {
      const byte = bytes[at]!;
      if (byte === quote) {
        at++;
        while (bytes[at] !== quote) {
          if (bytes[at] === newline) throw new UnsupportedText();
          at += bytes[at] === backslash ? 2 : 1;
        }
        at++;
        if (depth === 0) break;
      } else if (byte === openBracket || byte === openBrace) {
        depth++;
        at++;
      } else if (byte === closeBracket || byte === closeBrace) {
        if (depth === 0) break;
        at++;
        if (--depth === 0) break;
      } else if (byte === newline) throw new UnsupportedText();
      else if (depth === 0 && isSeparator(byte)) break;
      else
        do at++;
        while (isPlain[bytes[at]!] === 1);
    }
    if (at === this.#at) throw new UnsupportedText();
    this.#at = at;
  }
}

/**
 * Infers the data type from the text's first write; undefined if there is none, or if the events have no
 * real-time order.
 */
function tableFor(bytes: Buffer): TransactionTable | undefined {
  if ([marks.order, marks.source].some((mark) => bytes.subarray(0, 1 << 16).includes(mark))) return undefined;
  const match = /\[\s*(?::|")(append|w)["\s]/u.exec(bytes.toString('latin1', 0, 1 << 16));
  return match === null ? undefined : new TransactionTable(match[1] === 'append' ? 'lists' : 'registers');
}

/** Each chunk searches the unfinished line again, so a longer one is left to the general reader. */
const MAX_LINE_BYTES = 2 ** 24;

const READ = 0;
const WRITE = 1;
const APPEND = 2;

const FIELD_OTHER = 0;
const FIELD_TYPE = 1;
const FIELD_PROCESS = 2;
const FIELD_TIME = 3;
const FIELD_VALUE = 4;
const FIELD_F = 5;
/** A frequent field that the checker does not need. */
const FIELD_UNUSED = 6;

/** By byte: whether it has no meaning within a value. */
const isPlain = Uint8Array.from({ length: 256 }, (_, byte) =>
  Number(![newline, quote, openBracket, closeBracket, openBrace, closeBrace, 32, 44].includes(byte)),
);

/** Indexed by type code. */
const typeNames = types.map((type) => Buffer.from(type));
const transactionName = Buffer.from('txn');
const appendName = Buffer.from('append');

/** Whether the string, keyword or symbol at `start` has this name. */
function hasName(bytes: Uint8Array, start: number, name: Uint8Array): boolean {
  const from = bytes[start] === quote || bytes[start] === colon ? start + 1 : start;
  for (let i = 0; i < name.length; i++) if (bytes[from + i] !== name[i]) return false;
  const next = bytes[from + name.length]!;
  return next === quote || isEnd(next);
}

const fieldsByName = Object.entries({
  type: FIELD_TYPE,
  time: FIELD_TIME,
  process: FIELD_PROCESS,
  value: FIELD_VALUE,
  f: FIELD_F,
  index: FIELD_UNUSED,
  node: FIELD_UNUSED,
}).map(([name, field]) => ({ name: Buffer.from(name), field }));

function fieldOf(bytes: Uint8Array, start: number, end: number): number {
  for (const { name, field } of fieldsByName) {
    if (name.length === end - start && hasName(bytes, start, name)) return field;
  }
  return FIELD_OTHER;
}

/** Whether a number may end before this byte. */
function isEnd(byte: number): boolean {
  return isSeparator(byte) || byte === closeBracket || byte === closeBrace || byte === newline;
}
