// Reads EDN as JSON values. Values that both formats have stay as they are, a keyword becomes the string ":name", lists become
// arrays, and other forms become an object with one member such as {"edn/set": [1, 2]}. Jepsen writes histories with Clojure's
// `prn`, so this also reads what that adds to EDN, such as regular expressions and vars.

import { FormatError } from '../../history/history-file-error.ts';
import type { Json } from '../../json.ts';
import { quoted } from '../../json-errors.ts';
import { placeIn } from '../readers/text-of-bytes.ts';
import { mapOf, setOf } from './edn-collections.ts';
import { isSymbolText } from './edn-names.ts';
import { endOfToken, isSpace, readCharacter, readString, readToken } from './read-token.ts';

/** Tokens are cached because keywords repeat in every op. */
const maxCachedTokens = 256;
const stringEnd = /["\\]/g;
const SEMICOLON = 0x3b;

export class EdnReader {
  readonly #text: string;
  readonly #maxNesting: number;
  readonly #line: number;
  readonly #tokens = new Map<string, Json>();
  /** The index in the text. */
  at = 0;
  /** The index at which the outermost form began. */
  #formStart = 0;
  /** Whether the last form reaches the end of the text, which may have cut it off. */
  isAtEnd = false;

  /** `maxNesting`: the maximum depth of brackets and tags; `line`: where the text begins in its file. */
  constructor(text: string, maxNesting = 100, line = 1) {
    this.#text = text;
    this.#maxNesting = maxNesting;
    this.#line = line;
  }

  /** The next form; undefined at the end of the text. Throws a FormatError with its position. */
  next(): Json | undefined {
    try {
      return this.skip() ? this.#form(0) : undefined;
    } catch (error) {
      if (!(error instanceof FormatError)) throw error;
      throw new FormatError(error.message, placeIn(this.#text, this.at, this.#line));
    }
  }

  /** Skips white space, commas, comments and discarded forms. Returns false at the end of the text. */
  skip(depth = 0): boolean {
    const text = this.#text;
    for (; this.at < text.length; this.at++) {
      const code = text.charCodeAt(this.at);
      if (depth === 0) this.#formStart = this.at;
      if (code === SEMICOLON) {
        const end = text.indexOf('\n', this.at);
        this.at = end === -1 ? text.length : end;
      } else if (isSpace(code)) continue;
      else if (!text.startsWith('#_', this.at)) return true;
      else {
        this.#formAfterPrefix(depth, 2, '#_');
        // The loop continues with the character after the form.
        this.at--;
      }
    }
    this.at = text.length;
    return false;
  }

  #failUnexpectedEnd(): never {
    this.isAtEnd = true;
    const { line, column } = placeIn(this.#text, this.#formStart, this.#line);
    throw new FormatError(
      `unexpected end of input; expected the rest of the form that starts at line ${line}, column ${column}`,
    );
  }

  #checkNesting(depth: number): void {
    const max = this.#maxNesting;
    if (depth >= max) throw new FormatError(`nested deeper than ${max} levels`);
  }

  /** The form after a tag or a discard of this length. */
  #formAfterPrefix(depth: number, length: number, what: string): Json {
    this.#checkNesting(depth);
    this.at += length;
    if (!this.skip(depth + 1)) this.#failUnexpectedEnd();
    const character = this.#text.charAt(this.at);
    if (')]}'.includes(character))
      throw new FormatError(`found "${character}" after ${quoted(what)}; expected an EDN form`);
    return this.#form(depth + 1);
  }

  #form(depth: number): Json {
    const character = this.#text.charAt(this.at);
    switch (character) {
      case '[':
        return this.#bracket(depth, 1, ']', (items) => items);
      case '(':
        return this.#bracket(depth, 1, ')', (items) => items);
      case '{':
        return this.#bracket(depth, 1, '}', mapOf);
      case ']':
      case ')':
      case '}':
        throw new FormatError(`found an unmatched "${character}"; expected an EDN form`);
      case '"':
        return this.#quoted(1, readString);
      case '\\':
        return this.#character();
      case '#':
        return this.#hash(depth);
      default:
        return this.#token();
    }
  }

  #bracket(depth: number, length: number, closer: string, close: (items: Json[]) => Json): Json {
    this.#checkNesting(depth);
    const start = this.at;
    this.at += length;
    const items: Json[] = [];
    for (;;) {
      if (!this.skip(depth + 1)) this.#failUnexpectedEnd();
      const character = this.#text.charAt(this.at);
      if (character === closer) {
        const form = close(items);
        this.at++;
        return form;
      }
      if (')]}'.includes(character)) {
        const { line, column } = placeIn(this.#text, start, this.#line);
        const begun = `to close the bracket at line ${line}, column ${column}`;
        throw new FormatError(`found "${character}"; expected a form, or "${closer}" ${begun}`);
      }
      items.push(this.#form(depth + 1));
    }
  }

  /** A string or a regular expression. `read` gets the text between the quotes, and `length` is that of the opening. */
  #quoted(length: number, read: (raw: string) => Json): Json {
    const text = this.#text;
    const start = this.at + length;
    stringEnd.lastIndex = start;
    for (let match = stringEnd.exec(text); match !== null; match = stringEnd.exec(text)) {
      if (match[0] === '\\') {
        stringEnd.lastIndex++;
        continue;
      }
      const value = read(text.slice(start, match.index));
      this.at = match.index + 1;
      return value;
    }
    this.isAtEnd = true;
    throw new FormatError('unterminated string; expected a closing quote');
  }

  /** The token that continues at `from`. */
  #tokenTo(from: number): string {
    const end = endOfToken(this.#text, from);
    this.isAtEnd = end >= this.#text.length;
    return this.#text.slice(this.at, end);
  }

  #token(): Json {
    const token = this.#tokenTo(this.at);
    let form = this.#tokens.get(token);
    if (form === undefined) {
      form = readToken(token);
      if (typeof form === 'string' && this.#tokens.size < maxCachedTokens) this.#tokens.set(token, form);
    }
    this.at += token.length;
    return form;
  }

  #character(): Json {
    // The first character after the backslash belongs to the token even if it is a delimiter.
    const token = this.#tokenTo(this.at + 2);
    const form = readCharacter(token.slice(1));
    this.at += token.length;
    return form;
  }

  /** Reads a form that begins with `#`: a set, a regular expression, a symbolic value, a var, a map whose keys have a namespace, or a tagged form. */
  #hash(depth: number): Json {
    const next = this.#text[this.at + 1];
    if (next === '{') return this.#bracket(depth, 2, '}', setOf);
    if (next === '"') return this.#quoted(2, (pattern) => ({ 'edn/regex': pattern }));
    const token = this.#tokenTo(this.at + 1);
    const name = token.slice(2);
    if (next === '#' || next === "'") return this.#token();
    if (next === ':' && isSymbolText(name) && this.#text[this.at + token.length] === '{')
      return this.#bracket(depth, token.length + 1, '}', (items) => mapOf(items, name));
    const tag = token.slice(1);
    if (isSymbolText(tag))
      return { 'edn/tagged': [tag, this.#formAfterPrefix(depth, token.length, `the tag ${token}`)] };
    const found = quoted(this.#text.slice(this.at, this.at + 12));
    throw new FormatError(`found ${found}; after "#", expected {, ", ', _, #Inf, :namespace{ or a tag`);
  }
}

/** All forms of a text. Throws a FormatError. */
export function readEdn(text: string, maxNesting?: number): Json[] {
  const reader = new EdnReader(text, maxNesting);
  const forms: Json[] = [];
  for (let form = reader.next(); form !== undefined; form = reader.next()) forms.push(form);
  return forms;
}
