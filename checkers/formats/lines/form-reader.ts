// Reads the values that the fast paths do not decode byte by byte: objects, lists, fractions and strings with escapes.

import type { Buffer } from 'node:buffer';
import { requireHeapSpaceForJson } from '../../budget/heap-limit.ts';
import { mix } from '../../history/composite-values.ts';
import type { Dictionary } from '../../history/value-dictionary.ts';
import { type Json, maxNesting, parseJson } from '../../json.ts';
import { findJsonError } from '../../json-errors.ts';
import { readEdn } from '../edn/read-edn.ts';

/** Returned instead of a position or a dictionary number if the text needs the slower reader. */
export const FALLBACK = 0x7fffffff;

/** Integers of this many digits are always safe. */
export const maxDigits = 15;

const space = 32;
const quote = 34;
const openParenthesis = 40;
const closeParenthesis = 41;
const comma = 44;
const zero = 48;
const nine = 57;
const colon = 58;
const semicolon = 59;
const openBracket = 91;
const backslash = 92;
const closeBracket = 93;
const openBrace = 123;
const closeBrace = 125;

/** EDN that is JSON once its spaces are commas. */
const integerLists = /^\[[\d [\]]*\]$/;
/** Longer texts rarely repeat. */
const maxCachedLength = 256;
/** A power of two. A larger cache would keep the texts that occur only once beyond the young generation of the heap. */
const cacheSlots = 1024;

/** Undefined for an absent value. Throws for a value that needs the slower reader. */
type Convert = (json: Json) => Json | undefined;

export class FormReader {
  readonly #dictionary: Dictionary;
  readonly #isEdn: boolean;
  readonly #spansLines: boolean;
  readonly #convert: Convert;
  /** By a hash of their bytes: recent texts, and their dictionary numbers. Unlike a Map, this needs no hash of each new string. */
  readonly #cachedTexts = Array.from<string | undefined>({ length: cacheSlots });
  readonly #cachedIds = new Int32Array(cacheSlots);
  /** Where the last form ended. */
  end = 0;
  /** In JSON: the members of all objects in the last form. */
  #members = 0;
  /** Whether all numbers in the last form are integers that a double keeps. */
  #hasShortIntegers = true;

  constructor(
    dictionary: Dictionary,
    notation: 'json' | 'indented json' | 'edn',
    convert: Convert = (json) => json,
  ) {
    this.#dictionary = dictionary;
    this.#isEdn = notation === 'edn';
    this.#spansLines = notation === 'indented json';
    this.#convert = convert;
  }

  /** The dictionary number of the converted form at `start`, or FALLBACK. Only indented JSON may continue on the next line. */
  read(bytes: Buffer, start: number): number {
    this.end = this.#scan(bytes, start);
    if (this.end === FALLBACK) return FALLBACK;
    const text = bytes.toString('utf8', start, this.end);
    if (text.length > maxCachedLength) return this.#intern(text);
    const slot = hashOfBytes(bytes, start, this.end) & (cacheSlots - 1);
    if (this.#cachedTexts[slot] !== text) {
      this.#cachedIds[slot] = this.#intern(text);
      this.#cachedTexts[slot] = text;
    }
    return this.#cachedIds[slot]!;
  }

  #intern(text: string): number {
    requireHeapSpaceForJson(text);
    try {
      const form = this.#isEdn ? this.#parseEdn(text) : this.#parseJson(text);
      return form === undefined ? FALLBACK : this.#dictionary.intern(this.#convert(form));
    } catch {
      return FALLBACK;
    }
  }

  /** Undefined if parsing would lose digits, or a member whose name is repeated. */
  #parseJson(text: string): Json | undefined {
    if (!this.#hasShortIntegers && findJsonError(text, maxNesting) !== undefined) return undefined;
    const json = JSON.parse(text) as Json;
    return this.#members < 2 || countMembers(json) === this.#members ? json : undefined;
  }

  #parseEdn(text: string): Json | undefined {
    const isList = this.#hasShortIntegers && integerLists.test(text);
    const list = isList ? parseJson(text.replaceAll(' ', ',')) : undefined;
    if (list !== undefined) return list;
    const [form, ...others] = readEdn(text, maxNesting);
    // Values that only Faultline writes; see imported-value.ts.
    return others.length > 0 || text.includes(':faultline/') || text.includes('\\u') ? undefined : form;
  }

  /** Returns the end of the form, whose content may still be invalid. Comments and EDN's characters are left to the slower reader. */
  #scan(bytes: Buffer, start: number): number {
    this.#members = 0;
    this.#hasShortIntegers = true;
    let depth = 0;
    for (let at = start; at < bytes.length; at++) {
      const byte = bytes[at]!;
      if (byte === quote) {
        at = closingQuote(bytes, at);
        if (at === FALLBACK) return FALLBACK;
        if (depth === 0) return at + 1;
      } else if (byte >= zero && byte <= nine) at = this.#lastDigit(bytes, at);
      else if (byte === colon) this.#members++;
      else if (byte === openBracket || byte === openBrace || byte === openParenthesis) {
        if (++depth > maxNesting) return FALLBACK;
      } else if (byte === closeBracket || byte === closeBrace || byte === closeParenthesis) {
        if (depth === 0) return at;
        if (--depth === 0) return at + 1;
      } else if (depth === 0 && isEnd(byte)) return at;
      else if ((byte < space && !this.#spansLines) || byte === backslash || byte === semicolon)
        return FALLBACK;
    }
    return FALLBACK;
  }

  #lastDigit(bytes: Buffer, start: number): number {
    let end = start + 1;
    while (bytes[end]! >= zero && bytes[end]! <= nine) end++;
    if (end - start > maxDigits || !isEnd(bytes[end]!)) this.#hasShortIntegers = false;
    return end - 1;
  }
}

function hashOfBytes(bytes: Buffer, start: number, end: number): number {
  let hash = 0;
  for (let at = start; at < end; at++) hash = (Math.imul(hash, 31) + bytes[at]!) | 0;
  return mix(hash, 0);
}

/** The position of the quote that closes the one at `start`; FALLBACK if the line ends first. */
export function closingQuote(bytes: Buffer, start: number): number {
  for (let at = start + 1; at < bytes.length; at++) {
    if (bytes[at] === quote) return at;
    if (bytes[at] === backslash) at++;
    if (bytes[at]! < space) break;
  }
  return FALLBACK;
}

/** Whether a number or a name ends before this byte. */
export function isEnd(byte: number): boolean {
  return byte <= space || byte === comma || byte === closeBracket || byte === closeBrace;
}

function countMembers(json: Json | undefined): number {
  if (typeof json !== 'object' || json === null) return 0;
  const inner: readonly (Json | undefined)[] = Array.isArray(json) ? json : Object.values(json);
  let count = Array.isArray(json) ? 0 : inner.length;
  for (const each of inner) count += countMembers(each);
  return count;
}
