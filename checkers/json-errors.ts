// Scans the text of one JSON value for problems that JSON.parse does not report: the exact position of a
// syntax error, excessive nesting, numbers that lose digits, and duplicate names in an object. The scan is
// iterative, so deep nesting cannot overflow the stack.

import { isKeptByDouble } from './exact-number.ts';

interface JsonProblem {
  /** What was found, and what is allowed if that is not obvious. */
  readonly what: string;
  /** The index in the text. */
  readonly at: number;
}

const quote = 34;
const comma = 44;
const colon = 58;
const openBracket = 91;
const backslash = 92;
const closeBracket = 93;
const openBrace = 123;
const closeBrace = 125;

const numberPattern = /-?(?:0|[1-9][0-9]*)(\.[0-9]+)?([eE][+-]?[0-9]+)?/y;
const literals = ['true', 'false', 'null'] as const;

/**
 * The first problem in the text, or undefined if JSON.parse accepts it without loss. In members of the
 * outermost object, fractions must be exact only if `isCompared` returns true for the name; by default it
 * always does.
 */
export function findJsonError(
  text: string,
  maxNesting: number,
  isCompared: (name: string) => boolean = () => true,
): JsonProblem | undefined {
  return new Scanner(text, maxNesting, isCompared).run();
}

/** What the scanner expects next. */
type Expected = 'value' | 'first item' | 'first name' | 'name' | 'after value' | 'nothing';

class Scanner {
  readonly #text: string;
  readonly #maxNesting: number;
  readonly #isCompared: (name: string) => boolean;
  /** Whether fractions in the current member may lose digits. */
  #mayRound = false;
  /** The open brackets: the names so far for an object, and null for an array. */
  readonly #open: (string[] | null)[] = [];
  #at = 0;
  #expected: Expected = 'value';
  #problem: JsonProblem | undefined;

  constructor(text: string, maxNesting: number, isCompared: (name: string) => boolean) {
    this.#text = text;
    this.#maxNesting = maxNesting;
    this.#isCompared = isCompared;
  }

  run(): JsonProblem | undefined {
    for (;;) {
      this.#skipSpace();
      if (this.#at >= this.#text.length) break;
      this.#step(this.#text.charCodeAt(this.#at));
      if (this.#problem !== undefined) return this.#problem;
    }
    return this.#expected === 'nothing' ? undefined : { what: 'unexpected end of input', at: this.#at };
  }

  #step(code: number): void {
    switch (this.#expected) {
      case 'first item':
        if (code === closeBracket) return this.#close();
        return this.#value(code);
      case 'value':
        return this.#value(code);
      case 'first name':
        if (code === closeBrace) return this.#close();
        return this.#name(code);
      case 'name':
        return this.#name(code);
      case 'after value':
        return this.#afterValue(code);
      case 'nothing':
        return this.#unexpected('the end of the line');
    }
  }

  #value(code: number): void {
    if (code === quote) {
      if (this.#string()) this.#endValue();
    } else if (code === openBrace || code === openBracket) {
      this.#openBracket(code === openBrace);
    } else if (code === 45 || isDigit(code)) {
      this.#number();
    } else {
      const literal = literals.find((each) => this.#text.startsWith(each, this.#at));
      if (literal === undefined) return this.#unexpected('a value');
      this.#at += literal.length;
      this.#endValue();
    }
  }

  #openBracket(isObject: boolean): void {
    if (this.#open.length === this.#maxNesting) {
      this.#fail(`nested deeper than ${this.#maxNesting} levels`);
      return;
    }
    this.#open.push(isObject ? [] : null);
    this.#expected = isObject ? 'first name' : 'first item';
    this.#at++;
  }

  #close(): void {
    this.#open.pop();
    this.#at++;
    this.#endValue();
  }

  #endValue(): void {
    this.#expected = this.#open.length === 0 ? 'nothing' : 'after value';
  }

  #afterValue(code: number): void {
    const names = this.#open.at(-1);
    if (code === (names === null ? closeBracket : closeBrace)) return this.#close();
    if (code !== comma) return this.#unexpected(names === null ? '"," or "]"' : '"," or "}"');
    this.#at++;
    this.#expected = names === null ? 'value' : 'name';
  }

  #name(code: number): void {
    if (code !== quote) return this.#unexpected('a name in double quotes');
    const start = this.#at;
    if (!this.#string()) return;
    const raw = this.#text.slice(start, this.#at);
    const name = raw.includes('\\') ? (JSON.parse(raw) as string) : raw.slice(1, -1);
    const names = this.#open.at(-1);
    if (names?.includes(name) === true) {
      this.#at = start;
      return this.#fail(`the name ${quoted(name)} appears twice; duplicates are not allowed`);
    }
    names?.push(name);
    if (this.#open.length === 1) this.#mayRound = !this.#isCompared(name);
    this.#skipSpace();
    if (this.#text.charCodeAt(this.#at) !== colon) return this.#unexpected('":"');
    this.#at++;
    this.#expected = 'value';
  }

  /** Moves past the string that begins here; returns false if it is invalid. */
  #string(): boolean {
    const text = this.#text;
    for (this.#at++; this.#at < text.length; this.#at++) {
      const code = text.charCodeAt(this.#at);
      if (code === quote) {
        this.#at++;
        return true;
      }
      if (code < 32) {
        this.#unexpected('an escaped control character');
        return false;
      }
      if (code === backslash && !this.#escape()) return false;
    }
    this.#fail('unterminated string');
    return false;
  }

  /** Moves to the last character of the escape that begins here; returns false if it is invalid. */
  #escape(): boolean {
    const text = this.#text;
    const next = text[this.#at + 1];
    if (next === 'u' && /^[0-9a-fA-F]{4}$/.test(text.slice(this.#at + 2, this.#at + 6))) {
      this.#at += 5;
      return true;
    }
    if (next !== undefined && '"\\/bfnrt'.includes(next)) {
      this.#at++;
      return true;
    }
    this.#fail('invalid escape sequence');
    return false;
  }

  #number(): void {
    if (this.#plainInteger()) return this.#endValue();
    numberPattern.lastIndex = this.#at;
    const match = numberPattern.exec(this.#text);
    if (match === null) return this.#unexpected('a number');
    const [raw, fraction, exponent] = match;
    const isInteger = fraction === undefined && exponent === undefined;
    const lost = lossOf(raw, isInteger, this.#mayRound && !isInteger);
    if (lost !== undefined) return this.#fail(lost);
    this.#at += raw.length;
    this.#endValue();
  }

  /**
   * Fast path: moves past the number that begins here if it is an integer of at most 15 digits, which a double represents
   * exactly.
   */
  #plainInteger(): boolean {
    const text = this.#text;
    const start = this.#at;
    let end = start;
    while (isDigit(text.charCodeAt(end))) end++;
    const next = text.charCodeAt(end);
    const digits = end - start;
    if (digits === 0 || digits > 15 || (digits > 1 && text.charCodeAt(start) === 48)) return false;
    if (next === 46 || next === 69 || next === 101) return false;
    this.#at = end;
    return true;
  }

  #skipSpace(): void {
    for (; this.#at < this.#text.length; this.#at++) {
      const code = this.#text.charCodeAt(this.#at);
      if (code !== 32 && code !== 9 && code !== 10 && code !== 13) return;
    }
  }

  #unexpected(allowed: string): void {
    const found =
      this.#at < this.#text.length ? quoted(this.#text.slice(this.#at, this.#at + 13)) : 'the end';
    this.#fail(`found ${found}; expected ${allowed}`);
  }

  #fail(what: string): void {
    this.#problem = { what, at: this.#at };
  }
}

/** Why the number would change when it is parsed. Two different numbers could then become equal. */
function lossOf(raw: string, isInteger: boolean, mayRound: boolean): string | undefined {
  const value = Number(raw);
  if (!Number.isFinite(value)) return `the number ${bare(raw)} is too large`;
  if (value === 0 && /^[-.0]*[1-9]/.test(raw)) return `the number ${bare(raw)} is too small`;
  if (mayRound || isKeptByDouble(raw)) return undefined;
  return isInteger
    ? `the integer ${bare(raw)} would lose precision; write integers above 2^53 - 1 as strings`
    : `the number ${bare(raw)} would lose precision; write numbers with more than 15 digits as strings`;
}

function isDigit(code: number): boolean {
  return code >= 48 && code <= 57;
}

/** Input text in quotes, shortened and safe to print on one line of a terminal. */
export function quoted(text: string): string {
  return printable(JSON.stringify(shortened(text)));
}

/** The text for a message, without quotes. */
export function bare(text: string): string {
  return printable(shortened(text));
}

function shortened(text: string): string {
  return text.length > 40 ? `${text.slice(0, 40)}…` : text;
}

/** Escapes control characters, line and paragraph separators, and characters that change the direction of text. */
function printable(text: string): string {
  return text.replaceAll(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu, (character) => {
    return `\\u${(character.codePointAt(0) ?? 0).toString(16).padStart(4, '0')}`;
  });
}
