// The fast path for typical ops in JSON, EDN and Jepsen logs. It appends them to a history without allocating an object or
// a string per op, which is many times faster than parsing. Other lines fall back on a slower reader, which reports errors.
// The hot functions destructure no arrays, which is slow until V8 has optimized them, and slows that too.

import { Buffer } from 'node:buffer';
import { ABSENT, FAIL, NEMESIS, types } from '../../history/columns.ts';
import { UNSEEN } from '../../history/columns-builder.ts';
import { foundOf } from '../../history/json-lines/operation-json.ts';
import { KeyNumbers } from '../../history/key-numbers.ts';
import { type Dictionary, pairDepth } from '../../history/value-dictionary.ts';
import type { Json } from '../../json.ts';
import type { ImportedHistory } from '../rules/imported-history.ts';
import { type CodeStyle, importError } from '../rules/imported-value.ts';
import { FALLBACK, FormReader, isEnd, maxDigits } from './form-reader.ts';
import { KnownWords } from './known-words.ts';
import { maxFunctionLength } from './log-line.ts';
import { TextNumbers } from './text-numbers.ts';

const tab = 9;
const newline = 10;
const carriageReturn = 13;
const space = 32;
const quote = 34;
const hash = 35;
const comma = 44;
const minus = 45;
const zero = 48;
const nine = 57;
const colon = 58;
const openBracket = 91;
const backslash = 92;
const closeBracket = 93;
const letterN = 110;
const openBrace = 123;
const closeBrace = 125;

const [INDEX, TYPE, PROCESS, F, KEY, VALUE, NODE, TIME, ERROR] = [0, 1, 2, 3, 4, 5, 6, 7, 8] as const;
const fieldNames = 'index type process f key value node time error'.split(' ');
const required = (1 << TYPE) | (1 << PROCESS) | (1 << F);
/** How each notation writes names. `found` has another meaning in other tools' files. */
const notations = {
  json: { fields: new KnownWords([...fieldNames, 'found'], '"'), types: new KnownWords(types, '"') },
  edn: { fields: new KnownWords(fieldNames, ' '), types: new KnownWords(types, '') },
} as const;

/** The keyword characters that need no validation. */
const nameBytes = new Uint8Array(256);
for (const byte of Buffer.from('abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_.?!*+'))
  nameBytes[byte] = 1;

export class LineReader {
  readonly #history: ImportedHistory;
  readonly #dictionary: Dictionary;
  readonly #isEdn: boolean;
  readonly #fields: KnownWords;
  readonly #types: KnownWords;
  readonly #nemesis: number;
  readonly #null: number;
  readonly #keys: KeyNumbers;
  readonly #texts: TextNumbers;
  readonly #values: FormReader;
  readonly #errors: FormReader;
  readonly #foundValues: FormReader;
  #at = 0;

  constructor(history: ImportedHistory, notation: keyof typeof notations) {
    this.#history = history;
    this.#dictionary = history.builder.dictionary;
    this.#isEdn = notation === 'edn';
    this.#fields = notations[notation].fields;
    this.#types = notations[notation].types;
    this.#nemesis = this.#dictionary.intern('nemesis');
    this.#null = this.#dictionary.intern(null);
    this.#keys = new KeyNumbers(this.#dictionary);
    this.#texts = new TextNumbers(this.#dictionary);
    this.#values = new FormReader(this.#dictionary, notation);
    this.#errors = new FormReader(this.#dictionary, notation, (json) => exactError(json, history.style));
    this.#foundValues = new FormReader(this.#dictionary, notation, (json) => foundOf(json).value);
  }

  /**
   * Appends the op on the line at `start`. Returns the start of the next line, or FALLBACK if nothing was appended. `bytes`
   * are complete lines of valid UTF-8, and `view` has the same bytes.
   */
  read(bytes: Buffer, view: DataView, start: number): number {
    const isEdn = this.#isEdn;
    this.#at = start;
    if (isEdn && bytes[start] === hash) this.#skipTag(bytes);
    if (bytes[this.#at++] !== openBrace) return FALLBACK;
    let seen = 0;
    let field = -1;
    let index = -1;
    let type = 0;
    let process = FALLBACK;
    let time = -1;
    let f = ABSENT;
    let key = ABSENT;
    let value = ABSENT;
    let node = ABSENT;
    let error = ABSENT;
    let found = UNSEEN;
    for (;;) {
      if (bytes[this.#at] === space) this.#at++;
      field = this.#word(bytes, view, this.#fields, field + 1);
      if (field === -1 || (seen & (1 << field)) !== 0) return FALLBACK;
      if (!isEdn) {
        if (bytes[this.#at++] !== colon) return FALLBACK;
        if (bytes[this.#at] === space) this.#at++;
      }
      seen |= 1 << field;
      switch (field) {
        case INDEX:
          index = this.#integer(bytes);
          if (index === -1) return FALLBACK;
          break;
        case TYPE:
          type = this.#word(bytes, view, this.#types, 0);
          if (type === -1) return FALLBACK;
          break;
        case PROCESS:
          process = this.#process(bytes);
          if (process === FALLBACK) return FALLBACK;
          break;
        case F:
          f = this.#name(bytes);
          break;
        case KEY:
          key = this.#key(bytes);
          break;
        case VALUE:
          value = this.#value(bytes);
          if (isEdn && value === this.#null) value = ABSENT;
          break;
        case NODE:
          node = this.#text(bytes);
          break;
        case TIME:
          time = this.#integer(bytes);
          if (time === -1) return FALLBACK;
          break;
        case ERROR:
          error = this.#form(bytes, this.#errors);
          break;
        default:
          found = this.#form(bytes, this.#foundValues);
          if (found === FALLBACK) return FALLBACK;
      }
      const next = bytes[this.#at++];
      if (next === closeBrace) break;
      if (next !== comma && !(isEdn && next === space)) return FALLBACK;
    }
    const isRead =
      f !== FALLBACK && key !== FALLBACK && value !== FALLBACK && node !== FALLBACK && error !== FALLBACK;
    if (!isRead || (seen & required) !== required || !this.#consumeLineEnd(bytes)) return FALLBACK;
    const isAdded = this.#history.addNumbers(index, type, process, time, f, key, node, value, error, found);
    return isAdded ? this.#at : FALLBACK;
  }

  /** Reads a log message such as `0 :invoke :write 3`. `time` is -1 if the line has none. */
  readMessage(bytes: Buffer, view: DataView, start: number, time: number): number {
    this.#at = start;
    const process = this.#process(bytes);
    if (process === FALLBACK || !this.#skipBlanks(bytes)) return FALLBACK;
    const type = this.#word(bytes, view, this.#types, 0);
    if (type === -1 || !this.#skipBlanks(bytes)) return FALLBACK;
    const colonAt = this.#at;
    const f = this.#name(bytes);
    if (f === FALLBACK || this.#at - colonAt - 1 > maxFunctionLength || !this.#skipBlanks(bytes))
      return FALLBACK;
    // For fail and info, a keyword may be an error in place of the value.
    if (process === NEMESIS || (type >= FAIL && bytes[this.#at] === colon)) return FALLBACK;
    const value = this.#value(bytes);
    if (value === FALLBACK || !this.#consumeLineEnd(bytes)) return FALLBACK;
    const result = value === this.#null ? ABSENT : value;
    const isAdded = this.#history.addNumbers(
      -1,
      type,
      process,
      time,
      f,
      ABSENT,
      ABSENT,
      result,
      ABSENT,
      UNSEEN,
    );
    return isAdded ? this.#at : FALLBACK;
  }

  /** Skips a record's tag such as `#jepsen.history.Op`. */
  #skipTag(bytes: Buffer): void {
    const first = bytes[this.#at + 1]!;
    // Only a letter starts a tag; `#_` and the like mean something else.
    if (first >= 97 && first <= 122) while (nameBytes[bytes[++this.#at]!] === 1);
  }

  /** Returns false if there were no blanks to skip. */
  #skipBlanks(bytes: Buffer): boolean {
    const start = this.#at;
    while (bytes[this.#at] === tab || bytes[this.#at] === space) this.#at++;
    return this.#at > start;
  }

  #consumeLineEnd(bytes: Buffer): boolean {
    if (bytes[this.#at] === carriageReturn) this.#at++;
    return bytes[this.#at++] === newline;
  }

  /** The index in `words` of the next quoted word or keyword; -1 if it is not one of them. */
  #word(bytes: Buffer, view: DataView, words: KnownWords, likely: number): number {
    const isWord = bytes[this.#at] === (this.#isEdn ? colon : quote);
    const word = isWord ? words.find(view, this.#at + 1, likely) : -1;
    if (word !== -1) this.#at += words.lengths[word]! + 1;
    return word;
  }

  #process(bytes: Buffer): number {
    const first = bytes[this.#at]!;
    if (first === quote || first === colon) {
      const name = this.#name(bytes);
      return name === this.#nemesis ? NEMESIS : name === FALLBACK ? FALLBACK : this.#clientNamed(name);
    }
    const process = this.#integer(bytes);
    return process === -1 || process > FALLBACK ? FALLBACK : process;
  }

  /** Only the slower reader assigns numbers to named clients. */
  #clientNamed(name: number): number {
    return this.#history.renumbering.names.get(this.#dictionary.get(name) as string) ?? FALLBACK;
  }

  /** Reads a non-negative integer; -1 if there is none. */
  #integer(bytes: Buffer): number {
    const start = this.#at;
    let at = start;
    let value = 0;
    for (let digit = bytes[at]! - zero; digit >= 0 && digit <= 9; digit = bytes[++at]! - zero)
      value = value * 10 + digit;
    const digits = at - start;
    if (digits === 0 || digits > maxDigits || (digits > 1 && bytes[start] === zero)) return -1;
    this.#at = at;
    return value;
  }

  /** A string in JSON, and a keyword without its colon in EDN. */
  #name(bytes: Buffer): number {
    if (!this.#isEdn) return this.#text(bytes);
    return bytes[this.#at] === colon ? this.#keyword(bytes, false) : FALLBACK;
  }

  #key(bytes: Buffer): number {
    const isText = bytes[this.#at] === quote;
    const key = this.#value(bytes);
    return key === FALLBACK || (isText && !this.#isEdn) ? key : this.#keys.of(key);
  }

  #value(bytes: Buffer): number {
    const start = this.#at;
    const value = this.#plain(bytes, pairDepth);
    if (value !== FALLBACK) return value;
    this.#at = start;
    return this.#form(bytes, this.#values);
  }

  /** An integer, a string, a keyword, null or a plain pair. */
  #plain(bytes: Buffer, depth: number): number {
    const first = bytes[this.#at]!;
    if (first === quote) return this.#text(bytes);
    if ((first >= zero && first <= nine) || first === minus) return this.#number(bytes, first === minus);
    if (first === openBracket) return depth === 0 ? FALLBACK : this.#pair(bytes, depth - 1);
    if (this.#isEdn && first === colon) return this.#keyword(bytes, true);
    if (first !== letterN) return FALLBACK;
    const word = this.#isEdn ? 'nil' : 'null';
    for (let letter = 0; letter < word.length; letter++)
      if (bytes[this.#at++] !== word.charCodeAt(letter)) return FALLBACK;
    return isEnd(bytes[this.#at]!) ? this.#null : FALLBACK;
  }

  #pair(bytes: Buffer, depth: number): number {
    this.#at++;
    const one = this.#plain(bytes, depth);
    const next = bytes[this.#at++];
    if (one === FALLBACK || (next !== comma && !(this.#isEdn && next === space))) return FALLBACK;
    if (bytes[this.#at] === space) this.#at++;
    const two = this.#plain(bytes, depth);
    return two !== FALLBACK && bytes[this.#at++] === closeBracket
      ? this.#dictionary.internPair(one, two)
      : FALLBACK;
  }

  #number(bytes: Buffer, isNegative: boolean): number {
    if (isNegative) this.#at++;
    const value = this.#integer(bytes);
    // The slower reader handles -0.
    if (value === -1 || (isNegative && value === 0) || !isEnd(bytes[this.#at]!)) return FALLBACK;
    return this.#dictionary.intern(isNegative ? -value : value);
  }

  #text(bytes: Buffer): number {
    if (bytes[this.#at] !== quote) return FALLBACK;
    const start = this.#at + 1;
    // EDN marks strings that look like keywords.
    if (this.#isEdn && bytes[start] === colon) return FALLBACK;
    let at = start;
    let a = 0;
    let b = 0;
    let c = 0;
    for (let byte = bytes[at]!; byte !== quote; byte = bytes[++at]!) {
      if (byte < space || byte === backslash) return FALLBACK;
      c = (c << 8) | (b >>> 24);
      b = (b << 8) | (a >>> 24);
      a = (a << 8) | byte;
    }
    this.#at = at + 1;
    return this.#texts.withLastBytes(bytes, start, at, a, b, c);
  }

  /** As a value, a keyword is a string with a colon. */
  #keyword(bytes: Buffer, hasColon: boolean): number {
    const start = this.#at + 1;
    let at = start;
    let [a, b, c] = [hasColon ? colon : 0, 0, 0];
    for (let byte = bytes[at]!; nameBytes[byte] === 1; byte = bytes[++at]!) {
      c = (c << 8) | (b >>> 24);
      b = (b << 8) | (a >>> 24);
      a = (a << 8) | byte;
    }
    if (at === start || !isEnd(bytes[at]!)) return FALLBACK;
    this.#at = at;
    return this.#texts.withLastBytes(bytes, hasColon ? start - 1 : start, at, a, b, c);
  }

  #form(bytes: Buffer, forms: FormReader): number {
    const id = forms.read(bytes, this.#at);
    if (id !== FALLBACK) this.#at = forms.end;
    return id;
  }
}

/** Throws if the original has to be kept beside the error. */
function exactError(json: Json, style: CodeStyle): Json | undefined {
  if (json === null) return undefined;
  const { error, isExact } = importError(json, style);
  if (!isExact) throw new TypeError('the original error has to be kept');
  return error as unknown as Json;
}
