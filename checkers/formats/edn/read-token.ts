// Parses a single EDN token: a number, a name, a character or the escapes of a string. Values that only EDN has become an object with
// one member, such as {"edn/ratio": [1, 2]}. A number that would lose digits is kept as text, so that different numbers never become
// equal.

import { exactText, isKeptByDouble } from '../../exact-number.ts';
import { FormatError } from '../../history/history-file-error.ts';
import type { Json } from '../../json.ts';
import { bare, quoted } from '../../json-errors.ts';
import { isKeywordText, isSymbolText } from './edn-names.ts';

const integerPattern = /^[+-]?(?:0|[1-9][0-9]*|0[xX][0-9a-fA-F]+)N?$/;
const doublePattern = /^[+-]?[0-9]+(?:\.[0-9]*(?:[eE][+-]?[0-9]+)?|[eE][+-]?[0-9]+)$/;
const decimalPattern = /^[+-]?[0-9]+(?:\.[0-9]*)?(?:[eE][+-]?[0-9]+)?M$/;
const ratioPattern = /^([+-]?[0-9]+)\/([1-9][0-9]*)$/;
/** Clojure makes a keyword of any string, such as the key `rabbit@n1` of a JSON reply, and prints it as it is. */
const printedKeywordPattern = /^:(?!:)[^\p{Cc}\p{Cs}]+$/u;
/** The maximum length of numbers that are kept as text. */
const maxDigits = 400;

const literals: ReadonlyMap<string, Json> = new Map<string, Json>([
  ['nil', null],
  ['true', true],
  ['false', false],
  ['##Inf', { 'edn/double': '##Inf' }],
  ['##-Inf', { 'edn/double': '##-Inf' }],
  ['##NaN', { 'edn/double': '##NaN' }],
]);

/** Parses a token that is neither a string nor a character. */
export function readToken(token: string): Json {
  const literal = literals.get(token);
  if (literal !== undefined) return literal;
  if (/^[+-]?[0-9]/.test(token)) return readNumber(token);
  if (isKeywordText(token)) return token;
  if (isSymbolText(token)) return { 'edn/symbol': token };
  if (token.startsWith("#'") && isSymbolText(token.slice(2))) return { 'edn/var': token.slice(2) };
  if (printedKeywordPattern.test(token)) return { 'edn/keyword': token };
  const allowed = token.startsWith(':') ? 'a keyword such as :read or :name/timeout' : 'an EDN form';
  throw new FormatError(`found ${quoted(token)}; expected ${allowed}`);
}

function readNumber(token: string): Json {
  if (token.length > maxDigits) throw new FormatError(`the number ${bare(token)} is too long`);
  if (integerPattern.test(token)) {
    const text = token.replace(/N$/, '').replace('+', '');
    const value = text.startsWith('-') ? -Number(text.slice(1)) : Number(text);
    return Number.isSafeInteger(value) ? value + 0 : { 'edn/integer': text };
  }
  if (doublePattern.test(token)) return readDouble(token);
  if (decimalPattern.test(token)) return { 'edn/decimal': token.slice(0, -1) };
  const ratio = ratioPattern.exec(token)?.slice(1);
  if (ratio !== undefined)
    return { 'edn/ratio': ratio.map((part) => (Number.isSafeInteger(Number(part)) ? Number(part) : part)) };
  throw new FormatError(`found ${quoted(token)}; expected a number such as 3, -1, 2.5 or 1/2`);
}

function readDouble(token: string): Json {
  const value = Number(token);
  if (!Number.isFinite(value) || (value === 0 && /^[-+.0]*[1-9]/.test(token)))
    throw new FormatError(`the number ${bare(token)} is too ${value === 0 ? 'small' : 'large'} for a double`);
  if (!isKeptByDouble(token)) return { 'edn/decimal': exactText(token) };
  if (!Number.isInteger(value)) return value;
  // In Clojure, 3.0 and 3 are different.
  const text = Object.is(value, -0) ? '-0' : String(value);
  return { 'edn/double': text.includes('e') ? text : `${text}.0` };
}

export const characterNames: ReadonlyMap<string, string> = new Map([
  ['newline', '\n'],
  ['space', ' '],
  ['tab', '\t'],
  ['return', '\r'],
  ['backspace', '\b'],
  ['formfeed', '\f'],
]);

/** Parses a character literal. `token` excludes the backslash. */
export function readCharacter(token: string): Json {
  const code = /^u([0-9a-fA-F]{4})$/.exec(token)?.[1];
  const character = code === undefined ? characterNames.get(token) : String.fromCharCode(Number(`0x${code}`));
  if (character !== undefined || /^.$/su.test(token)) return { 'edn/character': character ?? token };
  throw new FormatError(
    `found ${quoted(`\\${token}`)}; expected a character such as \\a, \\newline or \\u0041`,
  );
}

const escapes: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', b: '\b', f: '\f' };

/** Decodes the text between the quotes. A string that looks like a keyword is marked. */
export function readString(raw: string): Json {
  const text = raw.includes('\\') ? raw.replaceAll(/\\(u[0-9a-fA-F]{4}|[\s\S])/g, unescaped) : raw;
  return isKeywordText(text) ? { 'edn/string': text } : text;
}

function unescaped(whole: string, escape: string): string {
  if (escape.length === 5) return String.fromCharCode(Number(`0x${escape.slice(1)}`));
  const plain = escape === '"' || escape === '\\' ? escape : escapes[escape];
  if (plain !== undefined) return plain;
  throw new FormatError(
    `invalid escape ${quoted(whole)} in a string; expected \\" \\\\ \\n \\t \\r \\b \\f or \\u with four digits`,
  );
}

// A lookup table of the characters that separate tokens, because every character of a file is checked.
const SPACE = 1;
const DELIMITER = 2;
const ASCII = 128;
/** The first character above ASCII that counts as white space. */
const NO_BREAK_SPACE = 0xa0;
const otherSpace = /\s/;

const kinds = new Uint8Array(ASCII);
for (const space of ' \t\n\v\f\r,') kinds[space.charCodeAt(0)] = SPACE;
for (const delimiter of '()[]{}";') kinds[delimiter.charCodeAt(0)] = DELIMITER;

/** White space or a comma; `code` is a UTF-16 code unit. */
export function isSpace(code: number): boolean {
  if (code < ASCII) return kinds[code] === SPACE;
  return code >= NO_BREAK_SPACE && otherSpace.test(String.fromCharCode(code));
}

/** The end of the token at `from`: the index of the next space or delimiter, or the length of the text. */
export function endOfToken(text: string, from: number): number {
  let at = from;
  for (; at < text.length; at++) {
    const code = text.charCodeAt(at);
    if (code < ASCII ? kinds[code] !== 0 : isSpace(code)) break;
  }
  return at;
}
